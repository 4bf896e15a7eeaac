using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Healing;

/// <summary>An unverified copy, or none. <c>IsAbsent</c> means that the source lacks the span, rather than that it failed.</summary>
internal sealed record CopyResult(ArchiveCopy? Copy, bool IsAbsent = false);

/// <summary>An archive from which batches can be copied: that of a core, or a backup.</summary>
/// <param name="Name">Its name, for messages.</param>
/// <param name="Get">Requests the end of a span.</param>
internal sealed record CopySource(string Name, Func<ArchiveSpan, CancellationToken, CopyResult> Get)
{
    public const string Malformed = "the copy is malformed";

    /// <summary>Gets whether its copies count without confirmation where no seal decides.</summary>
    public bool IsTrusted { get; init; }

    /// <summary>Gets whether it is asked only after all others, because its copies are small.</summary>
    public bool IsLastResort { get; init; }

    /// <summary>Gets whether it has been a core for longer than any other, so that it alone can have the oldest events.</summary>
    public bool IsOldest { get; init; }

    /// <summary>Gets the first epoch of its core.</summary>
    public uint Since { get; init; }

    /// <summary>Gets the function that returns whether it may have another history, so that only a seal can confirm it.</summary>
    public Func<bool> NeedsSeal { get; init; } = static () => false;

    public static IEnumerable<CopySource> OfCores(VotingClient client, DomainDescription domain) => domain.Replicas.Select(core =>
        new CopySource(core.Id, (span, cancel) => Request(new(client), core.Id, span, cancel))
        {
            IsOldest = domain.Replicas.All(other => other.Id == core.Id || other.Since > core.Since),
            Since = core.Since,
            IsTrusted = domain.Quorums.Faults == 0,
        });

    /// <summary>Returns an archive on this machine. It is trusted, because an operator has named it.</summary>
    public static CopySource Of(string name, ArchiveView archive) =>
        new(name, (span, _) => archive.Copy(span) is { } copy ? new(copy) : new(null, IsAbsent: true)) { IsTrusted = true };

    public static ArchiveSpan SpanOf(CopyRequest request) =>
        new(new(request.Only, request.Except?.Split(',', StringSplitOptions.RemoveEmptyEntries) ?? []),
            (ulong)request.First, (ulong)request.Last);

    public static CopyRequest RequestOf(ArchiveSpan span) =>
        new((long)span.First, (long)span.Last, span.Channels.Only,
            span.Channels.Except is [] ? null : string.Join(',', span.Channels.Except));

    private static CopyResult Request(ArchiveClient client, string core, ArchiveSpan span, CancellationToken cancel)
    {
        var (bytes, isAbsent) = client.GetCopyAsync(core, RequestOf(span), cancel).GetAwaiter().GetResult();
        return new(bytes is null ? null : ArchiveCopy.Read(bytes, span) ?? throw new InvalidDataException(Malformed), isAbsent);
    }
}
