using System.Text;
using System.Text.Json.Serialization;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>Kinds of commands, by how much they can break. A command can be of several kinds.</summary>
public enum CommandClass : byte
{
    /// <summary>It blocks a network, not a single address.</summary>
    [JsonStringEnumMemberName("network")]
    Network,

    /// <summary>It holds for more than a day.</summary>
    [JsonStringEnumMemberName("lasting")]
    Lasting,

    /// <summary>It changes a setting of an edge.</summary>
    [JsonStringEnumMemberName("setting")]
    Setting,

    /// <summary>Every command.</summary>
    [JsonStringEnumMemberName("all")]
    All,
}

/// <summary>What the domain decided about commands: what needs a second person, and what is never blocked.</summary>
/// <param name="SecondPerson">The kinds of commands that wait until somebody else approves them.</param>
/// <param name="Never">Addresses that no command may block.</param>
public sealed record CommandPolicy(IReadOnlyList<CommandClass> SecondPerson, IReadOnlyList<AddressRange> Never)
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>Gets the policy of a new domain: nothing needs a second person, and edges have only their own limits.</summary>
    public static CommandPolicy Default { get; } = new([], []);

    /// <summary>Gets the accounts that no command may suspend.</summary>
    public IReadOnlyList<string> NeverAccounts { get; init; } = [AccountName.Root];

    /// <summary>Gets whether <see cref="NeverAccounts"/> differs from the default, which requires feature level 2.</summary>
    public bool NamesAccounts => NeverAccounts is not [AccountName.Root];

    /// <summary>Gets whether its text had <c>never_accounts</c>, which older cores reject whatever its value.</summary>
    internal bool HasAccountsKey { get; private init; }

    /// <summary>Returns whether a request waits until somebody else approves it.</summary>
    public bool NeedsSecondPerson(CommandRequest request)
    {
        return SecondPerson.Any(one => one switch
        {
            CommandClass.Network => request.Addresses.Any(range => !range.IsSingle)
                || request.Flows.Any(flow => !flow.From.IsSingle || !flow.To.IsSingle),
            CommandClass.Lasting => request.Length > Day,
            CommandClass.Setting => request.Verb is CommandVerb.Set or CommandVerb.Detail,
            _ => true,
        });
    }

    /// <summary>Reads the keys of a policy.</summary>
    public static CommandPolicy Read(YamlMap root) => new(
        [
            .. root.Values<CommandClass>(
                "second_person",
                one => Enum.GetValues<CommandClass>().Where(known => YamlMap.Word(known) == one).Cast<CommandClass?>().FirstOrDefault(),
                string.Join(", ", Enum.GetValues<CommandClass>().Select(YamlMap.Word)),
                0,
                4).Distinct(),
        ],
        CommandRequest.ReadRanges(root, "never", 0))
    {
        NeverAccounts = root.Has("never_accounts") ? AccountName.ReadList(root, "never_accounts", 0) : Default.NeverAccounts,
        HasAccountsKey = root.Has("never_accounts"),
    };

    /// <summary>Describes the policy, in lines for people.</summary>
    public IEnumerable<string> ToLines() => ChangeWording.Lines(Describe());

    /// <summary>Describes the policy as codes.</summary>
    public IReadOnlyList<Change> Describe() =>
    [
        Change.Of("policy.approval", ("classes", SecondPerson.Select(YamlMap.Word))),
        Change.Of("policy.never_block", ("addresses", Never.Select(one => one.ToString()))),
        .. NamesAccounts ? [Change.Of("policy.never_suspend", ("accounts", NeverAccounts))] : Array.Empty<Change>(),
    ];

    /// <inheritdoc />
    public bool Equals(CommandPolicy? other) =>
        other is not null && SecondPerson.SequenceEqual(other.SecondPerson) && Never.SequenceEqual(other.Never)
        && NeverAccounts.SequenceEqual(other.NeverAccounts);

    /// <inheritdoc />
    public override int GetHashCode() => HashCode.Combine(SecondPerson.Count, Never.Count);

    /// <summary>Returns the keys as YAML.</summary>
    public override string ToString() => new StringBuilder()
        .Append("second_person: [").AppendJoin(", ", SecondPerson.Select(YamlMap.Word)).Append("]\n")
        .Append("never: [").AppendJoin(", ", Never.Select(one => $"\"{one}\"")).Append("]\n")
        .Append(NamesAccounts ? $"never_accounts: [{string.Join(", ", NeverAccounts.Select(one => $"\"{one}\""))}]\n" : "").ToString();
}
