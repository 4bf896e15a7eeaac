using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Notifications.Mail;
using Massif.Outputs.Reports;
using Massif.Outputs.Tests.Destinations;
using Massif.Outputs.Tests.Notifications;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Reports;

public sealed class ReportSenderTests : IAsyncLifetime, IReportSource
{
    private static readonly DueReport Due = new(
        "abc", "default", new("daily", ReportInterval.Day, 0, ReportFormat.Csv, "mail", Search: "sshd", To: "boss@example.org"),
        DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1), Skipped: 3);

    private readonly string _directory = Directory.CreateTempSubdirectory("reports").FullName;
    private readonly FakeTimeProvider _time = new();
    private readonly Counters _counters = new();
    private readonly List<ReportPost> _posts = [];
    private MailServer _server = null!;
    private int _port;
    private bool _isComplete = true;

    public async Task InitializeAsync() => _port = (_server = await MailServer.StartAsync()).Port;

    public async Task DisposeAsync() => await _server.DisposeAsync();

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_gateway_that_dies_before_the_cores_record_a_delivery_does_not_repeat_it()
    {
        await Start().SendAsync(this, [Due], default);
        await Start().SendAsync(this, [Due], default);
        var (mail, to) = Assert.Single(_server.Mails);
        Assert.Equal(("abc.report@example.org", "boss@example.org"), (mail.MessageId, Assert.Single(to)));
        Assert.Contains("dropped: 3", mail.TextBody, StringComparison.Ordinal);
        Assert.Equal([ReportOutcome.Sent, ReportOutcome.Sent], _posts.Select(post => post.Outcome));
        Assert.Equal(3, _counters.Of("massif_reports_dropped_total{reason=\"backlog\"}").Value);
    }

    [Fact]
    public async Task A_server_that_is_down_gets_the_report_after_a_pause()
    {
        using var closed = new ClosedPort();
        var sender = Start();
        _port = closed.Number;
        await sender.SendAsync(this, [Due], default);
        Assert.Equal((ReportOutcome.Failed, 1), (Assert.Single(_posts).Outcome, _counters.Of("massif_reports_failing").Value));
        _port = _server.Port;
        var failed = Due with { Error = _posts[0].Error };
        await sender.SendAsync(this, [failed], default);
        Assert.Empty(_server.Mails);
        _time.Advance(TimeSpan.FromSeconds(5));
        await sender.SendAsync(this, [failed], default);
        Assert.Single(_server.Mails);
        Assert.Equal((ReportOutcome.Sent, 0), (_posts[^1].Outcome, _counters.Of("massif_reports_failing").Value));
    }

    [Fact]
    public async Task An_incomplete_report_is_tried_again_and_then_sent()
    {
        var sender = Start();
        _isComplete = false;
        for (var attempt = 0; attempt < 10; attempt++)
        {
            await sender.SendAsync(this, [Due], default);
            _time.Advance(TimeSpan.FromMinutes(10));
        }

        Assert.Equal(ReportOutcome.Failed, _posts[0].Outcome);
        Assert.Single(_server.Mails);
    }

    Task<IReadOnlyList<DueReport>?> IReportSource.GetDueAsync(CancellationToken cancel) => throw new NotSupportedException();

    Task<RenderedReport> IReportSource.RenderAsync(DueReport report, CancellationToken cancel) =>
        Task.FromResult(new RenderedReport("Search", "Rows: 0", ReportFormat.Csv, "message\n", _isComplete, []));

    Task<Rejection?> IReportSource.PostAsync(string tenant, ReportPost post, CancellationToken cancel)
    {
        _posts.Add(post);
        return Task.FromResult<Rejection?>(null);
    }

    private ReportSender Start() => new(_directory, _ => new(Options(), null), _counters, _time, NullLogger.Instance);

    private MailOptions Options() =>
        new(new(), ["soc@example.org"]) { Server = OwnAddress.Value.ToString(), Port = _port, Sender = "massif@example.org" };
}
