using Massif.Client;

namespace Massif.Tests.Support;

/// <summary>The raw lines with a marker that one replica has delivered. Each batch is read only once.</summary>
internal sealed class DeliveredLines(LiveDomain domain, string replica, string marker) : IDisposable
{
    private readonly ReplicaArchive _archive = domain.Archive(replica);
    private readonly SortedDictionary<(ulong Incarnation, string Edge), (ulong Seq, List<string> Lines)> _streams = [];

    public int Count => _streams.Values.Sum(stream => stream.Lines.Count);

    /// <summary>Gets the lines in the order of delivery, one incarnation of a stream after another.</summary>
    public List<string> All => [.. _streams.Values.SelectMany(stream => stream.Lines)];

    /// <summary>Reads the new lines since the last call. False if the replica did not tell all, as during a restart.</summary>
    public async Task<bool> ReadOnAsync()
    {
        var status = await domain.Client.GetStatusAsync(CancellationToken.None);
        if (status.Replicas.First(one => one.Id == replica).Report is not { } report) return false;
        try
        {
            foreach (var stream in report.Streams)
            {
                var name = (stream.Incarnation, stream.Edge);
                if (!_streams.TryGetValue(name, out var read)) read = (0, []);
                await foreach (var batch in _archive.ReadAsync(stream.Edge, stream.Incarnation, read.Seq, CancellationToken.None))
                {
                    var events = batch.Batch.Unpack().Bytes.Span;
                    read.Lines.AddRange(EventLines.Of(events).Where(line => line.Contains(marker, StringComparison.Ordinal)));
                    _streams[name] = (batch.Seq, read.Lines);
                }
            }

            return true;
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            return false;
        }
    }

    public void Dispose() => _archive.Dispose();
}
