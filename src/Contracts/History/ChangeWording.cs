namespace Massif.Contracts;

/// <summary>Renders changes for people. No node stores or compares these lines, so they can be reworded freely.</summary>
public static class ChangeWording
{
    /// <summary>Returns one line for each change.</summary>
    public static IReadOnlyList<string> Lines(IEnumerable<Change> changes) => [.. changes.Select(Of)];

    private static string Of(Change c) => c.Code switch
    {
        "domain.restarted" => "the domain was restarted because its cores could not reach consensus",
        "channels.reordered" => "channels reordered",
        "operator.channels_set" => $"operator {c["operator"]} may read {c["channels"] ?? "all channels"}",
        "output.resumed" => $"output {c["output"]} resumed",
        "output.retried" => $"output {c["output"]} retries rejected records",
        "user.removed" => $"user {c["user"]} removed",
        "alarm.closed" when c["until"] is not null =>
            $"alarm {c["alarm"]} closed until {ReleasedWording.Until(c)}, even if it fires again{ReleasedWording.Reason(c)}",
        "edge.queried" => $"{c["query"]} queried at {ReleasedWording.Edges(c)}{ReleasedWording.Reason(c)}",
        _ => ReleasedWording.Of(c),
    };
}
