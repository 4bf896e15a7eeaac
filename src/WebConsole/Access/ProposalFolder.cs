using Massif.Admin;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>The proposals that wait at this console, as the files of <c>massif proposal</c>. Thread-safe.</summary>
/// <remarks>It ignores those of other tenants, which the provider's directory can have.</remarks>
internal sealed class ProposalFolder(string path, DomainDescription domain)
{
    public const int MaxCount = 100, MaxPerProposer = 20;
    private static readonly Lock FileLock = new(); // The tenants of a personal console share one directory.

    public bool HasFiles => Files.Length > 0;

    private string[] Files => Directory.Exists(path) ? Directory.GetFiles(path, "*.proposal", new EnumerationOptions()) : [];

    /// <summary>Returns the proposals, newest first, including those that have become invalid.</summary>
    public List<SignedText> Read()
    {
        lock (FileLock)
            return [.. Load().Select(one => one.Proposal).DistinctBy(one => one.Digest).OrderByDescending(one => one.Time)];
    }

    /// <summary>Stores a valid proposal. Copies of one are merged, so that administrators can sign at the same time.</summary>
    public void Add(SignedText proposal)
    {
        if (proposal.Tenant != domain.Tenant.Name) throw Failure.Invalid("The proposal is for another tenant.");
        if (ProposalSubmission.Error(domain, proposal) is { } error) throw Failure.Invalid($"The proposal is not valid: {error}.");
        if (proposal.ToBytes().Length > SignedText.BytesMax) throw Failure.Invalid("The change is too large for one proposal.");
        lock (FileLock)
        {
            Remove(one => one.Expires < TimeProvider.System.GetUtcNow());
            var (all, digest) = (Read(), proposal.Digest);
            if (all.Find(one => one.Digest == digest && ProposalSubmission.Error(domain, one) is null) is { } known)
                proposal = known with { Approvals = [.. known.Approvals.UnionBy(proposal.Approvals, one => one.Operator)] };
            else if (all.Count >= MaxCount || all.Count(one => one.Operator == proposal.Operator) >= MaxPerProposer)
                throw Failure.NotDone("Too many proposals are waiting. Submit or discard some on the Proposals page.");
            PrivateFile.MakeDirectory(path);
            var file = Load().FirstOrDefault(one => one.Proposal.Digest == digest).File;
            ProposalFile.Write(file ?? Path.Combine(path, $"{digest}.proposal"), proposal);
        }
    }

    public void Remove(Func<SignedText, bool> matches)
    {
        lock (FileLock)
        {
            foreach (var (file, _) in Load().Where(one => matches(one.Proposal))) File.Delete(file);
        }
    }

    private IEnumerable<(string File, SignedText Proposal)> Load()
    {
        foreach (var file in Files.Where(file => new FileInfo(file).Length <= SignedText.BytesMax))
        {
            if (!SignedText.TryParse(File.ReadAllBytes(file), out var found)) continue;
            if (found.Expires is not null && found.Tenant == domain.Tenant.Name) yield return (file, found);
        }
    }
}
