using System.Text;
using Massif.Archive.Search;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>What the audit report reads from the archive. Times are days since the start of a period of ten days.</summary>
public sealed class AuditEventTests : IDisposable
{
    private static readonly DateTimeOffset Since = AuditTable.TimeOf(TestArchive.Received);

    private readonly ApiDomain _test = new();
    private readonly TestArchive _archive = new(FeatureLevels.Newest);
    private readonly ReportScope _scope;
    private ulong _last;

    public AuditEventTests() => _scope = new(_test.Domain, DomainTenant.Default, Since, Since.AddDays(10), []);

    public void Dispose()
    {
        _archive.Dispose();
        _test.Dispose();
    }

    [Fact]
    public void A_silence_that_began_before_the_period_is_listed_unless_it_had_ended()
    {
        Report(-9, EventActions.SourceSilent, "back");
        Report(-8, EventActions.SourceBack, "back");
        Report(-7, EventActions.AgentDown, "agent-back");
        Report(-6, EventActions.AgentBack, "agent-back");
        Report(-5, EventActions.SourceBack, "again");
        Report(-4, EventActions.SourceSilent, "again");
        Report(-3, EventActions.AgentDown, "into");
        Report(1, EventActions.AgentBack, "into");

        var figures = new EventFigures(_scope);
        figures.Read(_archive.Open, new SearchQuestion(1, _last), (_scope.Since, _scope.Until), default);
        Assert.Equal(["source_silent again", "agent_down into"], figures.EarlierSilences.Texts("action", "host"));
        Assert.Equal(["agent_back"], figures.Silences.Texts("action"));
        Assert.Empty(_scope.Missing);
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(365, 1)]
    public void An_event_of_the_period_that_is_dated_after_it_makes_the_report_incomplete(int day, int missing)
    {
        foreach (var dated in new[] { 400, 1, day, 11 }) Add(dated, _ => { });
        new EventFigures(_scope).FindMisdated(_archive.Open, new(1, _last), (2, 3), default);
        Assert.Equal(missing, _scope.Missing.Count);
    }

    private void Report(int day, EventWord action, string host) => Add(day, draft =>
    {
        (draft.Dataset, draft.Action, draft.Parser) = (Datasets.Massif, action, EventParser.Internal);
        draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(host));
    });

    private void Add(int day, Action<EventDraft> change)
    {
        _archive.Add(Samples.Batch(DatedLedger.NanosecondsOf(Since.AddDays(day)), ["a line"u8.ToArray()], change));
        _archive.Open.Commit(++_last + 1);
    }
}
