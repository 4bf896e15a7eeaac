using System.Globalization;
using Massif.Storage;

namespace Massif.Domain;

/// <summary>
/// The descriptions that a node received while it ran, in its data directory: <c>domain-2.yaml</c> for epoch 2, and so on. The newest one
/// replaces the <c>domain.yaml</c> with which the node was installed; the older ones are for peers that were away.
/// </summary>
/// <param name="dataDirectory">The directory.</param>
/// <param name="servesChain">Whether others catch up through its owner, who then keeps all descriptions.</param>
public sealed class DescriptionFiles(string dataDirectory, bool servesChain = true)
{
    /// <summary>How many descriptions stay in the data directory itself, which a start lists. It has up to twice as many.</summary>
    public const int RecentCount = 8;

    /// <summary>The folder of the older ones, which are only opened by name.</summary>
    public const string OlderFolder = "descriptions";

    private const string InstalledFile = "domain-installed.yaml";
    private const string Prefix = "domain-";
    private const string Extension = ".yaml";
    private const string Copies = "chain";

    private static readonly Lock Writing = new();

    /// <summary>Returns the files of a node. Cores serve the chain to everyone, relays to edges, and edges to agents.</summary>
    public static DescriptionFiles Of(NodeRole role, string dataDirectory) => new(dataDirectory, role != NodeRole.Gateway);

    /// <summary>Returns the file of the newest description; null if there is none.</summary>
    public string? Newest() => Directory.Exists(dataDirectory) ? NewestFirst().FirstOrDefault() : null;

    /// <summary>Returns the epoch of such a file; 0 for any other.</summary>
    public static uint EpochOf(string file)
    {
        var name = Path.GetFileName(file);
        return name.StartsWith(Prefix, StringComparison.Ordinal) && name.EndsWith(Extension, StringComparison.Ordinal)
            && uint.TryParse(
                name.AsSpan()[Prefix.Length..^Extension.Length], NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)
                ? epoch
                : 0;
    }

    /// <summary>Stores the description that was signed in an epoch, for the next one. Durable when it returns.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Store(SignedText description)
    {
        if (!Directory.Exists(dataDirectory)) DomainFiles.MakeDirectory(dataDirectory); // A relay has written nothing before.
        Replace(FileOf(description.Epoch + 1), description.ToFile());
        if (description.Epoch % RecentCount != 0) return;
        if (DomainDescription.Parse(description.Text).Domain?.Has(Feature.RecentDescriptions) == true) KeepRecent();
    }

    /// <summary>Stores a description that this node did not see take effect. It is only served to others.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void StoreCopy(SignedText description)
    {
        Directory.CreateDirectory(Path.Combine(dataDirectory, Copies));
        Replace(FileOf(description.Epoch + 1, Copies), description.ToFile());
    }

    /// <summary>Replaces the file of a description, which several threads may receive at once.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    private static void Replace(string file, ReadOnlyMemory<byte> content)
    {
        lock (Writing) AtomicFile.Write(file, content);
    }

    /// <summary>Returns whether the description that follows an epoch is here.</summary>
    public bool HasAfter(uint epoch) => Find(epoch + 1) is not null;

    /// <summary>Returns the signed description that follows an epoch; null if this node did not get it.</summary>
    public ReadOnlyMemory<byte>? After(uint epoch)
    {
        if (Find(epoch + 1) is not { } file) return null;
        try
        {
            return File.ReadAllBytes(file);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null; // The peer asks others.
        }
    }

    /// <summary>Keeps a copy of the installed description if it has approval rules, which then judge its replacement.</summary>
    public void KeepInstalled(DomainDescription installed)
    {
        if (installed.Approvals.Any) AtomicFile.Write(Path.Combine(dataDirectory, InstalledFile), DomainText.Of(installed));
    }

    /// <summary>
    /// Checks the description that a node is about to use against the approval rules that the node knows. Otherwise one administrator
    /// could hand out a file that the cores would reject.
    /// </summary>
    /// <param name="file">The file of the description: <paramref name="installed"/>, or a stored one.</param>
    /// <param name="domain">The description.</param>
    /// <param name="installed">The node's <c>domain.yaml</c>.</param>
    /// <returns>Why the file must not be used; null if it may.</returns>
    public string? CheckApproval(string file, DomainDescription domain, string installed)
    {
        if (!Directory.Exists(dataDirectory)) return null;
        var kept = Path.Combine(dataDirectory, InstalledFile);
        if (File.Exists(kept) && DomainDescription.Load(kept).Domain?.Epoch > domain.Epoch)
            return $"is older than {kept}, which has approval rules. See docs/operate/organizations.md";
        var stored = NewestFirst().Where(one => EpochOf(one) <= domain.Epoch).Take(2).ToList();
        // A stored description was verified when it arrived, so damage to those before it does not matter.
        var copies = stored.Take(file == installed ? 1 : 0).Append(kept).Where(File.Exists);
        if (copies.FirstOrDefault(copy => DomainDescription.Load(copy).Domain is null) is { } unreadable)
        {
            return $"cannot be checked against the approval rules, because {unreadable} is unreadable. Confirm domain.yaml with the "
                + $"other administrators, and delete {unreadable}";
        }

        var known = stored.Concat([kept, installed])
            .Where(other => other != file && File.Exists(other))
            .Select(other => (File: other, DomainDescription.Load(other).Domain)).Where(other => other.Domain?.Epoch <= domain.Epoch)
            .OrderByDescending(other => other.Domain!.Epoch);
        foreach (var (source, before) in known)
        {
            var reason = !before!.Approvals.Any ? null
                : before.Epoch < domain.Epoch ? CheckSigners(File.ReadAllText(file), before, domain.Epoch - 1)
                : DomainText.Of(before) == DomainText.Of(domain) ? null
                : "it differs from that description of the same epoch";
            if (reason is not null) return $"is not approved under the rules in {source}: {reason}. See docs/operate/organizations.md";
            if (before.Epoch < domain.Epoch) break;
        }

        return null;
    }

    // The node may have missed epochs, so the signatures are checked with the administrators that it knows.
    private static string? CheckSigners(string text, DomainDescription known, uint epoch)
    {
        if (!SignedText.TryParse(text, out var signed) || signed.Kind != DecisionKind.Domain) return "it is not signed";
        if (known.Epoch == epoch) return signed.Refusal(known);
        if (Renewal.CoreOf(signed) is not null) return "it is a renewal, which can be checked only against the description before it";
        var (f, k, t) = (known.Quorums.Faults, known.Quorums.Recovering, known.PathFaults);
        return signed.Refusal(
            new(known.Name, f, k, t, epoch, known.Demo, known.Nodes, known.Channels, known.Protocol, known.FeatureLevel)
            {
                Operators = known.Operators,
                Approvals = known.Approvals,
            });
    }

    private void KeepRecent()
    {
        lock (Writing)
        {
            if (NewestFirst().Skip(RecentCount).ToList() is not [_, ..] older) return;
            if (!servesChain)
            {
                older.ForEach(File.Delete);
                return;
            }

            AtomicFile.MoveInto(Path.Combine(dataDirectory, OlderFolder), older);
        }
    }

    private IOrderedEnumerable<string> NewestFirst() =>
        Directory.EnumerateFiles(dataDirectory, $"{Prefix}*{Extension}").Where(file => EpochOf(file) > 0).OrderByDescending(EpochOf);

    private string? Find(uint epoch) => Array.Find([FileOf(epoch, Copies), FileOf(epoch), FileOf(epoch, OlderFolder)], File.Exists);

    private string FileOf(uint epoch, string folder = "") =>
        Path.Combine(dataDirectory, folder, string.Create(CultureInfo.InvariantCulture, $"{Prefix}{epoch}{Extension}"));
}
