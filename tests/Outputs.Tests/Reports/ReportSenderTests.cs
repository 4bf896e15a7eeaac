using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Notifications.Mail;
using Massif.Outputs.Reports;
using Massif.Outputs.Tests.Destinations;
using Massif.Outputs.Tests.Notifications;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using MimeKit;

namespace Massif.Outputs.Tests.Reports;

public sealed class ReportSenderTests : IAsyncLifetime, IReportSource
{
    private const string SlowTenant = "acme";

    private static readonly DueReport Due = new(
        "abc", "default", new("daily", ReportInterval.Day, 0, ReportFormat.Csv, "mail", Search: "sshd", To: "boss@example.org"),
        DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1), Skipped: 3);

    private static readonly DueReport DueForTwo =
        Due with { Definition = Due.Definition with { To = "soc@example.org, boss@example.org" } };

    private readonly TaskCompletionSource _slowQuery = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly string _directory = Directory.CreateTempSubdirectory("reports").FullName;
    private readonly FakeTimeProvider _time = new();
    private readonly Counters _counters = new();
    private readonly List<ReportPost> _posts = [];
    private MailServer _server = null!;
    private int _port, _run;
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

    [Theory]
    [InlineData(9, ReportOutcome.Sent)]
    [InlineData(11, ReportOutcome.Failed)]
    public async Task A_server_has_ten_minutes_to_confirm_a_mail(int minutes, ReportOutcome outcome)
    {
        _server.BeforeReply = () => _time.Advance(TimeSpan.FromMinutes(minutes));
        await Start().SendAsync(this, [Due], default);
        Assert.Equal(outcome, Assert.Single(_posts).Outcome);
    }

    [Fact]
    public async Task A_report_that_is_too_large_is_given_up()
    {
        _server.RefusesSize = true;
        await Start().SendAsync(this, [Due], default);
        Assert.Equal(ReportOutcome.Rejected, Assert.Single(_posts).Outcome);
        Assert.Contains("too large", _posts[0].Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deferred_recipient_gets_the_report_later_and_the_others_get_it_once()
    {
        _server.Deferred = ["boss"];
        await Start().SendAsync(this, [DueForTwo], default);
        await Start().SendAsync(this, [DueForTwo], default);
        _server.Deferred = [];
        await Start().SendAsync(this, [DueForTwo], default);
        Assert.Equal(["soc@example.org", "boss@example.org"], _server.Mails.SelectMany(mail => mail.To));
        Assert.Equal([ReportOutcome.Failed, ReportOutcome.Failed, ReportOutcome.Sent], _posts.Select(post => post.Outcome));
        Assert.Null(_posts[^1].Error);
    }

    [Fact]
    public async Task A_recipient_who_stays_deferred_does_not_hold_up_the_next_periods_for_ever()
    {
        _server.Deferred = ["boss"];
        for (var attempt = 0; attempt < 40; attempt++) await Start().SendAsync(this, [DueForTwo], default);
        Assert.Single(_server.Mails);
        Assert.Equal((ReportOutcome.Failed, ReportOutcome.Sent), (_posts[0].Outcome, _posts[^1].Outcome));
        Assert.Contains("boss@example.org", _posts[^1].Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_slow_tenant_delays_only_its_own_reports()
    {
        var sender = Start();
        var slow = Due with { Id = "slow", Tenant = SlowTenant };
        var sending = sender.SendAsync(this, [slow, Due], default);
        await Wait.UntilAsync(() => _server.Mails.Count == 1);
        await sender.SendAsync(this, [slow, Due with { Id = "later", Tenant = "beta" }], default);
        Assert.Equal(2, _server.Mails.Count);
        _slowQuery.SetResult();
        await sending;
        Assert.Equal(["abc", "later", "slow"], _server.Mails.Select(one => one.Mail.MessageId!.Split('.')[0]));
    }

    [Fact]
    public async Task A_report_that_was_rendered_during_an_erasure_is_not_sent()
    {
        var sending = Start().SendAsync(this, [Due with { Tenant = SlowTenant }], default);
        _run++;
        _slowQuery.SetResult();
        await sending;
        Assert.Equal((ReportOutcome.Failed, 0), (Assert.Single(_posts).Outcome, _server.Mails.Count));
    }

    [Fact]
    public async Task A_csv_attachment_begins_with_a_byte_order_mark()
    {
        await Start().SendAsync(this, [Due], default);
        using var bytes = new MemoryStream();
        await Assert.IsType<TextPart>(Assert.Single(Assert.Single(_server.Mails).Mail.Attachments)).Content!.DecodeToAsync(bytes);
        Assert.StartsWith("\uFEFFmessage", Encoding.UTF8.GetString(bytes.ToArray()), StringComparison.Ordinal);
    }

    Task<IReadOnlyList<DueReport>?> IReportSource.GetDueAsync(CancellationToken cancel) => throw new NotSupportedException();

    async Task<RenderedReport> IReportSource.RenderAsync(DueReport report, CancellationToken cancel)
    {
        if (report.Tenant == SlowTenant) await _slowQuery.Task.WaitAsync(cancel);
        return new("Search", "Rows: 0", ReportFormat.Csv, "message\n", _isComplete, []);
    }

    Task<Rejection?> IReportSource.PostAsync(string tenant, ReportPost post, CancellationToken cancel)
    {
        lock (_posts) _posts.Add(post);
        return Task.FromResult<Rejection?>(null);
    }

    private ReportSender Start() =>
        new(_directory, _ => new(Options(), null) { Run = _run }, _counters, _time, NullLogger.Instance);

    private MailOptions Options() =>
        new(new(), ["soc@example.org"]) { Server = OwnAddress.Value.ToString(), Port = _port, Sender = "massif@example.org" };
}
