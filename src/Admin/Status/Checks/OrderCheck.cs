using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>The one order moves: every replica that answers has put the events of <see cref="EventCheck"/> into it.</summary>
internal sealed class OrderCheck : IDomainCheck
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc />
    public string Name => "order";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var standing = domain.Answers
            .Where(answer => answer.Report.OrderTrouble is not null)
            .Select(one => Finding.Problem($"{one.Id}: {one.Report.OrderTrouble}", "massif status shows what is missing"))
            .ToArray();
        if (standing.Length > 0) return standing;
        if (domain.Arrived.Count == 0) return [Finding.NotDone("no event arrived, so progress could not be verified")];

        var limit = DateTimeOffset.UtcNow + domain.Timeout;
        while (true)
        {
            var now = await domain.Client.GetStatusAsync(cancel);
            var behind = domain.Answers.Where(before => !HasOrdered(domain, before, now)).Select(before => before.Id).ToArray();
            if (behind.Length == 0) return [Finding.AllCoresHave(domain.Answers.Count, "ordered new events")];
            if (DateTimeOffset.UtcNow > limit)
            {
                var detail = $"{string.Join(", ", behind)} did not order a new event within {domain.Timeout.TotalSeconds} s";
                return [Finding.Problem(detail, "wait if it is catching up; otherwise read its log")];
            }

            await Task.Delay(Pause, cancel);
        }
    }

    private static bool HasOrdered(CheckedDomain domain, (string Id, ReplicaReport Report) before, DomainStatus now)
    {
        if (now.Replicas.First(replica => replica.Id == before.Id).Report is not { } report) return false;
        // A tenant is not shown the streams of an edge that it shares.
        var own = domain.Arrived.Where(id => domain.Description.Find(id.Edge)?.Tenant == domain.Client.Options.Tenant);
        var delivered = own.All(id => report.Streams.Any(stream =>
            stream.Edge == id.Edge && stream.Incarnation == id.Incarnation && stream.Delivered >= id.Seq));
        return delivered && report.EventsDelivered > before.Report.EventsDelivered;
    }
}
