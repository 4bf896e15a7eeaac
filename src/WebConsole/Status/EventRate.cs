using Massif.Client;

namespace Massif.WebConsole;

/// <summary>Calculates events per second from the counters of all replicas, so that f of them cannot falsify the number.</summary>
/// <param name="oneCorrect">f + 1.</param>
internal sealed class EventRate(int oneCorrect)
{
    private const int PointsKept = 150; // Five minutes.
    private readonly Dictionary<string, (DateTimeOffset Time, long Events, int Process)> _last = [];
    private readonly Queue<RatePoint> _points = [];

    /// <summary>Takes the answers to one question and returns all points, oldest first.</summary>
    public IReadOnlyList<RatePoint> Add(DateTimeOffset now, IReadOnlyList<ReplicaStatus> replicas)
    {
        var rates = new List<double>();
        foreach (var (id, report) in replicas.Select(replica => (replica.Id, replica.Report)))
        {
            if (report is null) continue;
            var isSameProcess = _last.TryGetValue(id, out var last) && last.Process == report.ProcessId;
            if (isSameProcess && report.EventsDelivered >= last.Events && now > last.Time)
                rates.Add((report.EventsDelivered - last.Events) / (now - last.Time).TotalSeconds);
            _last[id] = (now, report.EventsDelivered, report.ProcessId);
        }

        if (rates.Count >= oneCorrect) _points.Enqueue(new(now, new Votes(oneCorrect - 1).Highest(rates)));
        if (_points.Count > PointsKept) _points.Dequeue();
        return [.. _points];
    }
}
