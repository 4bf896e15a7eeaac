using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Outages;

/// <summary>The agreed time of the last alarm about the disk of a core.</summary>
internal sealed record DiskAlarm(string Core, long Time);

/// <summary>The alarms about disks that are too recent to be repeated.</summary>
internal sealed record RecentDiskAlarms(IReadOnlyList<DiskAlarm> Alarms);

/// <summary>Raises an alarm when a core posts that its disk is filling up. Only it can know, so it speaks only for itself.</summary>
internal sealed class DiskAlarms(DomainDescription domain, ICorrelationOutput alarms)
    : StoredValue<RecentDiskAlarms>("disks", Format, domain, new([])), IOrderedApplication, IPostHandler
{
    /// <summary>The topic of the posts, and their only body.</summary>
    public const string PostTopic = "disks", Low = "low";

    private const long Hour = 3_600_000_000_000;

    private static readonly StateFormat Format = new StateFormat().With<RecentDiskAlarms>("alarms").With<DiskAlarm>("core time");

    public string Topic => PostTopic;

    public Rejection? Check(Post post, long time)
    {
        if (post.IsFromWarden || post.Node.Role != NodeRole.Core) return new(RejectionCodes.Forbidden, "only a core can report its disk");
        if (post.Body != Low) return Rejection.Invalid("the report of a disk is malformed");
        var isRepeated = RecentAt(time).Any(one => one.Core == post.Node.Id);
        return isRepeated ? new(RejectionCodes.Conflict, "this disk has raised an alarm within the last hour") : null;
    }

    public void Apply(Post post, long time)
    {
        Current = new([.. RecentAt(time), new(post.Node.Id, time)]);
        alarms.OnAlarm(Alarm.Of(BuiltInRule.DiskLow, post.Node.Id, time));
    }

    // After a reset of agreed time, an alarm can lie in the future.
    private IEnumerable<DiskAlarm> RecentAt(long time) => Current.Alarms.Where(one => Math.Abs(time - one.Time) < Hour);
}
