using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Decisions;
using Massif.Replicated.Feeds;
using Massif.Replicated.Framework;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Reports;

/// <summary>The scheduled reports of a tenant. Time alone changes nothing: what is due follows from the state and a clock.</summary>
public sealed class AgreedReports : StoredValue<ReportState>, IOrderedApplication, IPostHandler
{
    private static readonly StateFormat Format = new StateFormat()
        .With<ReportState>("reports version")
        .With<ScheduledReport>("definition creator began next dropped last_sent requested error steps stopped")
        .With<ReportStep>("at next dropped")
        .With<ReportDefinition>("name every minute format output dashboard search to filter columns")
        .With<ReportInterval>("day week month")
        .With<ReportFormat>("html csv");

    private readonly DomainDescription _domain;
    private readonly Authorizer _authorizer;
    private readonly IOutputStore _outputs;

    internal AgreedReports(DomainDescription domain, Authorizer authorizer, IOutputStore outputs)
        : base("reports", Format, domain, new([], 0)) => (_domain, _authorizer, _outputs) = (domain, authorizer, outputs);

    /// <inheritdoc />
    public string Topic => Post.ReportTopic;

    /// <summary>Gets the outputs that send email.</summary>
    public IEnumerable<OutputDefinition> MailOutputs =>
        _outputs.Outputs.Outputs.Where(output => output.To.Entries.GetValueOrDefault("kind") is YamlScalar { Text: "mail" });

    /// <summary>Returns the reports as they stand at a time.</summary>
    public ReportsResponse StatusAt(DateTimeOffset now) => new([.. Current.Reports.Select(one => StatusOf(one, now))], Current.Version);

    /// <summary>Returns what a gateway must send at a time.</summary>
    public IEnumerable<DueReport> DueAt(DateTimeOffset now, string gateway) => Current.Reports
        .Select(report => report.DueAt(now, _domain) is { } due && IsSentBy(report, gateway) && WhyStopped(report) is null ? due : null)
        .OfType<DueReport>();

    /// <summary>Returns the periods that a gateway may be working on: those that are due, or that a request has overtaken.</summary>
    public IEnumerable<DueReport> OpenAt(DateTimeOffset now, string gateway) => DueAt(now, gateway)
        .SelectMany(due => new[] { due, (Find(due.Definition.Name)! with { Requested = null }).DueAt(now, _domain) })
        .OfType<DueReport>();

    /// <summary>Returns why an output cannot send reports; null if its definition allows it.</summary>
    public string? WhyUnusable(string output) => FindOutput(output) switch
    {
        null => $"there is no mail output {output}",
        { Paused: true } => $"the output {output} is paused",
        _ => null,
    };

    /// <inheritdoc />
    public Rejection? Check(Post post, long time)
    {
        if (!post.IsFromGateway) return new(RejectionCodes.Forbidden, "only a gateway can send a report");
        if (ReportPost.Read(post.Body) is not { } attempt) return Rejection.Invalid("the post is malformed");
        if (Find(attempt.Name) is not { } report || !IsSentBy(report, post.Node.Id))
            return new(RejectionCodes.Conflict, "this gateway sends no such report");
        return report.IsWaiting(attempt.Until, TimeOf(time)) && report.IdOf(attempt.Until, _domain) == attempt.Id
            ? null
            : new(RejectionCodes.Conflict, "the report is not due for this period");
    }

    /// <inheritdoc />
    public void Apply(Post post, long time)
    {
        var attempt = ReportPost.Read(post.Body)!;
        Put(Find(attempt.Name)!.After(attempt, TimeOf(time)));
    }

    /// <summary>Moves the schedules back that a wrong time has advanced, so that they leave out no real period.</summary>
    public void ResetTime(TimeReset reset)
    {
        var now = TimeOf(reset.To);
        foreach (var report in Current.Reports)
        {
            var next = report.Definition.FirstEndAfter(now);
            var moved = report.Before(now);
            if (moved.Next > next) moved = moved with { Next = next, Began = now };
            if (moved.Requested > now) moved = moved with { Requested = now };
            if (moved.LastSent > now) moved = moved with { LastSent = now };
            if (moved != report) Put(moved);
        }
    }

    internal static DateTimeOffset TimeOf(long time) => DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick);

    /// <summary>Returns what a definition needs. Only an administrator decides where data goes.</summary>
    internal static Permission PermissionFor(ReportDefinition definition)
    {
        var row = DecisionKinds.Find(DecisionKind.Reports)!;
        return definition.To is null ? row.Minimum : row.For("address");
    }

    internal ScheduledReport? Find(string name) => Current.Reports.FirstOrDefault(report => report.Definition.Name == name);

    /// <summary>Returns why a report is not sent; null if it is. Its creator must still have the right to schedule it.</summary>
    internal string? WhyStopped(ScheduledReport report) => (MaySchedule(report.Creator, report.Definition), report.Stopped) switch
    {
        (false, _) => $"its creator {report.Creator} no longer has the right to schedule it; schedule it again",
        (_, true) => $"it stopped when its creator {report.Creator} lost the right to schedule it; schedule it again",
        _ => WhyUnusable(report.Definition.Output),
    };

    /// <summary>Returns the reports whose creator has lost that right, and that are not yet marked as stopped.</summary>
    internal List<ScheduledReport> FindOrphans() =>
        [.. Current.Reports.Where(report => report.Stopped is null && !MaySchedule(report.Creator, report.Definition))];

    /// <summary>Marks them, so that they do not resume when somebody gets the creator's name.</summary>
    internal void StopOrphans()
    {
        foreach (var report in FindOrphans()) Put(report with { Stopped = true });
    }

    /// <summary>Returns a rejection if a change to a dashboard would send out what its signer could not schedule.</summary>
    internal Rejection? CheckEdit(string dashboard, string signer)
    {
        foreach (var definition in Current.Reports.Select(report => report.Definition).Where(one => one.Dashboard == dashboard))
        {
            var use = $"the report {definition.Name} sends this dashboard";
            if (_domain.Approvals.Missing(DecisionKind.Reports, _domain.Operators.Where(key => key.Id == signer)) is { } rule)
                return new(RejectionCodes.Forbidden, $"{use}, as approved by {rule}; change a copy, and schedule that");
            if (definition.To is not null && !MaySchedule(signer, definition))
                return new(RejectionCodes.Forbidden, $"{use} to recipients of its own; change a copy, or ask an administrator");
        }

        return null;
    }

    internal void Put(ScheduledReport report)
    {
        var known = Find(report.Definition.Name);
        var reports = known is null ? Current.Reports.Append(report) : Current.Reports.Select(one => one == known ? report : one);
        Current = new([.. reports], Current.Version + 1);
    }

    internal void Remove(string name) =>
        Current = new([.. Current.Reports.Where(report => report.Definition.Name != name)], Current.Version + 1);

    private bool MaySchedule(string signer, ReportDefinition definition) =>
        _authorizer.LastingRoleOf(signer) >= PermissionFor(definition).Role;

    private OutputDefinition? FindOutput(string name) => MailOutputs.FirstOrDefault(output => output.Name == name);

    private bool IsSentBy(ScheduledReport report, string gateway) => FindOutput(report.Definition.Output)?.Gateway == gateway;

    private ReportStatus StatusOf(ScheduledReport report, DateTimeOffset now)
    {
        var definition = report.Definition;
        var skipped = report.SkippedAt(now);
        var nextRun = definition.RunOf(definition.Shift(report.Next, skipped));
        var error = WhyStopped(report) ?? report.Error;
        return new(definition, report.Creator, nextRun, report.Dropped + skipped, report.LastSent, report.Requested, error);
    }
}
