using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Mis.Edge.Inputs.Containers;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>One execution of a container, numbered from 0. Times are nanoseconds since 1970 UTC, in whole seconds.</summary>
internal sealed record ContainerRun(int Number, long Started, long? Finished, string? ExitCode);

/// <summary>A container with its latest runs, of which Kubernetes retains two.</summary>
internal sealed record PodContainer(string Name, string Image, string App, bool IsRunning, List<ContainerRun> Runs);

/// <summary>What the input uses of a pod's object. <c>Name</c> and <c>Workload</c> begin with the namespace and a slash.</summary>
/// <remarks>The API server has only a mirror of a static pod, whose logs are under <c>StaticUid</c>.</remarks>
internal sealed record Pod(
    string Name, string Uid, string? StaticUid, string? Node, string Workload, string Labels, long Created, long? Deleted,
    List<PodContainer> Containers)
{
    public static Pod Parse(JsonNode? pod, List<string> chosen)
    {
        var meta = pod?["metadata"] ?? throw new JsonException("a pod has no metadata");
        var (space, name, annotations) = (Text(meta["namespace"]), Text(meta["name"]), meta["annotations"]);
        var parent = Items(meta, "ownerReferences").FirstOrDefault(one => (bool?)one["controller"] == true && Text(one["kind"]) != "Node");
        var (owner, created) = (Text(parent?["name"]) ?? name, Time(meta["creationTimestamp"]) ?? 0);
        // A CronJob appends the scheduled minute since 1970 to the names of its Jobs. A date such as 20261201 is years away from it.
        if (Text(parent?["kind"]) == "Job" && owner?.Split('-') is [_, .., { Length: 8 } last]
            && int.TryParse(last, CultureInfo.InvariantCulture, out var minute)
            && Math.Abs((created / 60_000_000_000) - minute) < 366 * TimeSpan.MinutesPerDay) owner = owner[..^9];
        var hash = "-" + Text(meta["labels"]?["pod-template-hash"]); // A Deployment appends it to the names of its ReplicaSets.
        if (owner?.EndsWith(hash, StringComparison.Ordinal) == true) owner = owner[..^hash.Length];
        var labels = chosen.Where(key => meta["labels"]?[key] is not null).Select(key => $"{key}:{Text(meta["labels"]![key])}").ToList();
        var statuses = Items(pod["status"], "initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
            .ToLookup(one => Text(one["name"]));
        var hasEnded = Text(pod["status"]?["phase"]) is "Failed" or "Succeeded"; // The containers of a lost node stay "running".
        var containers =
            from spec in Items(pod["spec"], "initContainers", "containers", "ephemeralContainers")
            let container = Text(spec["name"]) ?? ""
            let status = statuses[container].FirstOrDefault()
            let app = Text(annotations?[$"massif/app.{container}"]) ?? Text(annotations?["massif/app"])
            let image = Text(spec["image"]) ?? ""
            let isRunning = !hasEnded && status?["state"]?["running"] is not null
            select new PodContainer(container, image, app ?? ContainerLog.ProgramOf(image), isRunning, [.. RunsOf(status)]);
        return new(
            $"{space}/{name}", Text(meta["uid"]) ?? "", Text(annotations?["kubernetes.io/config.mirror"]), Text(pod["spec"]?["nodeName"]),
            $"{space}/{owner}", labels.Count > 0 ? JsonSerializer.Serialize(labels, KubernetesJson.Default.ListString) : "",
            created, Time(meta["deletionTimestamp"]),
            [.. containers]);
    }

    private static IEnumerable<ContainerRun> RunsOf(JsonNode? status)
    {
        var (current, restarts) = (status?["state"]?["running"] ?? status?["state"]?["terminated"], (int?)status?["restartCount"] ?? 0);
        // While a container waits for its restart, the count is still that of its last run.
        (JsonNode?, int)[] runs = [(status?["lastState"]?["terminated"], current is null ? restarts : restarts - 1), (current, restarts)];
        foreach (var (run, number) in runs)
        {
            // A container that failed to start has the start time 1970.
            if ((Time(run?["startedAt"]) ?? Time(run?["finishedAt"])) is { } started)
                yield return new(number, started, Time(run!["finishedAt"]), Text(run["exitCode"]));
        }
    }

    private static string? Text(JsonNode? value) => ContainerRecorder.Clip(value?.ToString());

    private static long? Time(JsonNode? value) => Engine.TimeOf(Text(value)) is > 0 and var time ? time : null;

    private static IEnumerable<JsonNode> Items(JsonNode? parent, params string[] lists) =>
        lists.SelectMany(list => parent?[list]?.AsArray() ?? []).OfType<JsonNode>();
}
