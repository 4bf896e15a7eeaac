using Massif.Archive;
using Massif.Cep;
using Massif.Domain;
using Massif.Mis.Core.Keeping;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Replicated.Outages;

namespace Massif.Mis.Core.Tests;

public sealed class DiskAlarmTests
{
    private readonly DecisionRig _rig = new(FeatureLevels.Newest, faults: 1);

    private IEnumerable<string> Alarms => _rig.State.Correlation.Store.After(0, 100).Alarms.Select(stored => stored.Read())
        .Where(alarm => alarm.RuleId == BuiltInRule.DiskLow.Id).Select(alarm => alarm.Key[0].Value);

    [Fact]
    public void Each_core_raises_an_alarm_about_itself_at_most_once_an_hour()
    {
        Post("core/core1");
        Post("core/core1");
        Post("core/core2");
        Post("warden/core3");
        Post("core/core4", "fine");
        _rig.Test.Restore(_rig.Test.Snapshot());
        _rig.Second += 3_500;
        Post("core/core1");
        Assert.Equal(["core1", "core2"], Alarms);

        _rig.Second += 100;
        Post("core/core1");
        Assert.Equal(["core1", "core2", "core1"], Alarms);
    }

    [Fact]
    public async Task A_core_posts_when_a_disk_becomes_low_and_then_once_a_day()
    {
        var roomy = new ArchiveSpace(FreeBytes: 500, TotalBytes: 1_000);
        var (time, space, posts, rejection) = (new ManualTime(), roomy, 0, default(Rejection));
        var watch = new DiskWatch(["/data", "/archive"], directory => directory == "/data" ? roomy : space, time);
        Assert.Equal((0, null), (await PostsAfterAsync(minutes: 0), watch.FindLow()));

        space = roomy with { FreeBytes = 190 };
        Assert.Equal("the disk of /archive has only 19 % free", watch.FindLow());
        Assert.Equal((1, 1, 2), (await PostsAfterAsync(0), await PostsAfterAsync(1_439), await PostsAfterAsync(1)));

        space = roomy;
        await PostsAfterAsync(0);
        (space, rejection) = (roomy with { Inodes = new(Free: 14, Total: 100) }, Rejection.Invalid("too early"));
        Assert.Equal("the disk of /archive has only 14 free inodes", watch.FindLow());
        Assert.Equal((3, 3, 4), (await PostsAfterAsync(0), await PostsAfterAsync(0), await PostsAfterAsync(1)));

        async Task<int> PostsAfterAsync(int minutes)
        {
            time.Pass(TimeSpan.FromMinutes(minutes));
            await watch.PostIfDueAsync(PostAsync, default);
            return posts;
        }

        Task<Rejection?> PostAsync(CancellationToken cancel)
        {
            posts++;
            return Task.FromResult(rejection);
        }
    }

    private void Post(string sender, string body = DiskAlarms.Low)
    {
        var signed = _rig.Sign(Domain.Post.Kind, sender, $"{DiskAlarms.PostTopic}\n{body}\n");
        var time = _rig.Second * 1_000_000_000;
        foreach (var application in _rig.State.Applications) application.BeginCut(time);
        _rig.State.Posts!.Decide(signed, time);
        foreach (var application in _rig.State.Applications) application.EndCut();
    }
}
