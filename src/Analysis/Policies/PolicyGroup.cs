using Massif.Cep;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Policies;

/// <summary>A role or a view: either addresses or accounts.</summary>
public sealed class PolicyGroup
{
    private readonly AssetAddresses _assets;

    internal PolicyGroup(string name, IntervalSet set, IReadOnlyList<string> accounts, AssetAddresses assets) =>
        (Name, Set, Accounts, _assets) = (name, set, accounts, assets);

    /// <summary>Gets the name.</summary>
    public string Name { get; }

    /// <summary>Gets the networks, with assets and zones resolved.</summary>
    public IEnumerable<AddressRange> Addresses => AddressSets.RangesOf(Set);

    /// <summary>Gets the accounts.</summary>
    public IReadOnlyList<string> Accounts { get; }

    internal IntervalSet Set { get; }

    /// <summary>Gets the address families in which it has an address that can be blocked.</summary>
    internal List<IntervalSet> Families =>
        field ??= [.. AddressSets.Families.Where(family => !Set.Intersect(family).Except(AddressSets.Special).IsEmpty)];

    /// <summary>Returns the member that an account, address, host or asset name means; null if it means none.</summary>
    /// <remarks>A host means its whole asset, because the assets do not say which address belongs to which host.</remarks>
    public string? FindSubject(string text) => Accounts.Count > 0 ? FindAccount(text) : FindMachine(text, _assets.Find(text));

    /// <summary>Returns the member that the fields of an alarm name, preferring the target to the source; null if they name none.</summary>
    public string? FindSubject(IReadOnlyList<AlarmKeyField> fields)
    {
        if (Accounts.Count > 0) return AlarmRoles.UserOf(fields) is { } user ? FindAccount(user.Value) : null;
        string[] names = ["destination.ip", "destination.domain", "host.name", "source.ip", "source.domain"];
        return names.SelectMany(name => fields.Where(field => field.Field == name))
            .Select(field => FindSubject(field.Value)).FirstOrDefault(subject => subject is not null);
    }

    /// <summary>Returns whether two subjects are the same, or share an address.</summary>
    public bool Overlap(string first, string second) => first == second || !Narrow(first).Set.Intersect(Narrow(second).Set).IsEmpty;

    /// <summary>Returns the part of the group that a subject stands for.</summary>
    internal PolicyGroup Narrow(string subject) =>
        new(Name, _assets.OfSubject(subject).Intersect(Set), FindAccount(subject) is { } account ? [account] : [], _assets);

    private string? FindAccount(string name) =>
        Accounts.Contains(name) ? name : Accounts.FirstOrDefault(known => known.Equals(name, StringComparison.OrdinalIgnoreCase));

    private string? FindMachine(string text, Asset? asset)
    {
        // Never a network: the text can come from a forged line.
        var subject = AddressRange.Parse(text, out _) is { IsSingle: true } address ? address.ToString() : asset?.Name;
        return subject is null || Narrow(subject).Set.IsEmpty ? null : subject;
    }
}
