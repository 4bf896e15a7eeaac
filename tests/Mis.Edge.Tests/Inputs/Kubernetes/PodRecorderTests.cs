using Massif.Events;
using static Massif.Mis.Edge.Tests.Inputs.Kubernetes.PodFixture;

namespace Massif.Mis.Edge.Tests.Inputs.Kubernetes;

public sealed class PodRecorderTests
{
    private const string Settings = "logs: false\nledger: {channel: billing}", Earlier = "2020-01-01T00:00:00Z";

    [Fact]
    public async Task A_restart_resumes_at_the_bookmark_and_an_expired_watch_is_reported_without_doubling_records()
    {
        await using var it = new PodFixture();
        it.Pods = [Pod("old", Running(Earlier)), Pod("done", Exited("state", Earlier))];
        await it.ServeAsync();
        string now;
        await using (it.Start(Settings))
        {
            await it.WatchAsync(1);
            now = Rfc3339.ToString(it.Records()[0].Series);
            it.Send("ADDED", Pod("web", Running(now), $",'creationTimestamp':'{now}'"));
            it.Send("BOOKMARK", """{"metadata":{"resourceVersion":"99"}}""");
            it.EndWatch();
            await it.WatchAsync(2);
        }

        await using var input = it.Start(Settings);
        await it.WatchAsync(3);
        Assert.EndsWith("resourceVersion=99", it.Watches.Last(), StringComparison.Ordinal);
        it.Pods = [Pod("web", Running(now) + Exited("lastState", now) + ",'restartCount':1"), it.Pods[1]];
        it.Send("ERROR", """{"code":410}""");
        await it.WatchAsync(4);
        Assert.Contains("cannot replay", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
        it.Send("DELETED", Pod("web", Exited("state", now) + ",'restartCount':4"));
        await Wait.UntilAsync(() => it.Records()[^1].Action == "destroy");

        var lives = it.Records().Where(one => one.Name is not null).GroupBy(one => one.Name).ToList();
        Assert.Equal(
            [
                "found running; confirm running; found removed",
                "create; start; die, exit code 3; start; confirm running; found stopped; start; die, exit code 3; destroy",
            ],
            lives.Select(life => string.Join("; ", life.Select(one => one.Describe()))));
        Assert.Equal(lives[1].OrderBy(one => one.Time).DistinctBy(one => (one.Time, one.Action)), lives[1]);
        Assert.Equal([false, false, true], it.Records().Where(one => one.Action == "connect").Select(one => one.MissedUntil is not null));
        Assert.Contains("restarted more often", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
    }

    private static string Running(string time) => $",'state':{{'running':{{'startedAt':'{time}'}}}}";

    private static string Exited(string key, string time) =>
        $",'{key}':{{'terminated':{{'startedAt':'{time}','finishedAt':'{time}','exitCode':3}}}}";
}
