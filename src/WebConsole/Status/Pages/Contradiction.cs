using Massif.Client;

namespace Massif.WebConsole.Status.Pages;

/// <summary>A place where a replica has another digest than f + 1 others.</summary>
/// <param name="Edge">The edge of the stream.</param>
/// <param name="Seq">The batch after which the digests differ.</param>
/// <param name="Own">The digest of the replica.</param>
/// <param name="Agreed">The digest of the others.</param>
/// <param name="Others">The others.</param>
internal sealed record Contradiction(string Edge, ulong Seq, string Own, string Agreed, IReadOnlyList<string> Others)
{
    /// <summary>Returns the first contradiction of a replica in each stream that still shows one. A pure function.</summary>
    public static IEnumerable<Contradiction> Of(ReplicaStatus replica, DomainStatus status)
    {
        foreach (var stream in replica.Report?.Streams.DistinctBy(one => (one.Edge, one.Class, one.Incarnation)) ?? [])
        {
            var chains = status.Replicas.Where(other => other.Id != replica.Id).Select(other => other.Report?.Streams
                .Where(same => (same.Edge, same.Class, same.Incarnation) == (stream.Edge, stream.Class, stream.Incarnation))
                .SelectMany(same => same.Chain).DistinctBy(point => point.Seq).Select(point => (other.Id, Point: point)));
            var points = new Votes(status.Faults).GroupItems(chains, one => one.Point);
            var agreed = points.GroupBy(point => point.Key.Seq).ToDictionary(same => same.Key, same => same.First());
            var wrong = stream.Chain.OrderBy(point => point.Seq)
                .FirstOrDefault(point => agreed.TryGetValue(point.Seq, out var theirs) && theirs.Key.Digest != point.Digest);
            if (wrong is null) continue;
            var others = agreed[wrong.Seq];
            yield return new(stream.Edge, wrong.Seq, wrong.Digest, others.Key.Digest, [.. others.Select(one => one.Id)]);
        }
    }
}
