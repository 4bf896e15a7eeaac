using System.Buffers;
using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Healing;

/// <summary>An archive from which batches can be copied: that of a core, or a backup.</summary>
/// <param name="Name">Its name, for messages.</param>
/// <param name="Get">Requests the end of a span.</param>
internal sealed record CopySource(string Name, Func<ArchiveSpan, CancellationToken, CopyResponse> Get)
{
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

    /// <summary>Returns the cores of a domain.</summary>
    public static IEnumerable<CopySource> OfCores(VotingClient client, DomainDescription domain) => domain.Replicas.Select(core =>
        new CopySource(
            core.Id, (span, cancel) => new ArchiveClient(client).GetCopyAsync(core.Id, RequestOf(span), cancel).GetAwaiter().GetResult())
        {
            IsOldest = domain.Replicas.All(other => other.Id == core.Id || other.Since > core.Since),
            Since = core.Since,
            IsTrusted = domain.Quorums.Faults == 0,
        });

    /// <summary>Returns an archive on this machine. It is trusted, because an operator has named it.</summary>
    public static CopySource Of(string name, ArchiveView archive) => new(name, (span, _) =>
    {
        var bytes = new ArrayBufferWriter<byte>();
        archive.Copy(span)?.Write(bytes);
        return bytes.WrittenCount == 0 ? new(null, IsAbsent: true) : new(bytes.WrittenSpan.ToArray());
    })
    {
        IsTrusted = true,
    };

    /// <summary>Returns the span that a request asks for.</summary>
    public static ArchiveSpan SpanOf(CopyRequest request) =>
        new(new(request.Only, request.Except?.Split(',', StringSplitOptions.RemoveEmptyEntries) ?? []),
            (ulong)request.First, (ulong)request.Last);

    /// <summary>Returns the request for a span.</summary>
    public static CopyRequest RequestOf(ArchiveSpan span) =>
        new((long)span.First, (long)span.Last, span.Channels.Only,
            span.Channels.Except is [] ? null : string.Join(',', span.Channels.Except));
}
