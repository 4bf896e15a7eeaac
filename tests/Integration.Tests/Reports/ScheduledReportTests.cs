using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using MimeKit;

namespace Massif.Integration.Tests.Reports;

[Trait(Tier.Name, Tier.System)]
public sealed class ScheduledReportTests
{
    private const string Gateway = "gateway1";

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Reports_arrive_once_through_an_outage_of_the_mail_server_and_a_restart()
    {
        await using var server = new Mailbox();
        await using var it = new LiveDomain(options => options with { Gateways = 1, Relays = 0, PathFaults = 0 });
        VotingClient? gateway = null;
        it.BeforeStart = config =>
        {
            if (config.Self.Id == Gateway)
                gateway ??= new(ClientOptions.For(config.Domain, config.Identity.Certificate, DomainTenant.DefaultName));
        };
        await it.StartAllHereAsync();
        await Senders.SendAsync(it.Listener("syslog-tcp"), ["<38>1 - web-1 shop 1 - - =1+1 <script>alert(1)</script>"]);
        await it.ArchivedAsync("process.name:shop", 1);
        string[] search = ["report", "schedule", "shop", "--search", "process.name:shop", "--every", "day", "--output", "mail"];
        Assert.Contains("no mail output", (await it.TryAsync(search)).Error, StringComparison.Ordinal);
        await it.RunAsync("output", "add", "mail", "--to", "mail", "address=soc@example.org", $"server={server.Address}");

        await it.RunAsync([.. search, "--format", "csv", "--columns", "host.name,message", "--at", "23:59"]);
        await it.RunAsync("report", "send", "shop");
        Assert.Matches(@"time,host.name,message\s+[^,]+,web-1,'=1\+1 <script>", AttachmentOf(0));
        Assert.DoesNotContain("may be missing", Mails()[0].TextBody, StringComparison.Ordinal);
        Assert.Contains("Search: process.name:shop", Mails()[0].TextBody, StringComparison.Ordinal);
        await it.PrintsAsync("process.name:shop", "report", "ls");
        await File.WriteAllTextAsync(it.At("own.yaml"), await it.RunAsync("dashboard", "show", "overview"));
        await it.RunAsync("dashboard", "apply", it.At("own.yaml"));
        string[] all = ["report", "schedule", "all", "--every", "month", "--output", "mail"];
        var misspelled = await it.TryAsync([.. all, "--search", "event.outcom:failure"]);
        Assert.Equal(2, misspelled.Code);
        Assert.Contains("event.outcome:failure", misspelled.Error, StringComparison.Ordinal);
        await SaysAsync("boost ^2 is ignored", [.. all, "--search", "shop^2"]);
        await SaysAsync("SQL", [.. all, "--search", "SELECT nope FROM events"]);
        await SaysAsync("replaces the report all: a search", [.. all, "--dashboard", "own", "--filter", "shop"]);
        await SaysAsync("cannot be sent without it: all, shop.", "output", "rm", "mail", "--dry-run");
        await SaysAsync("cannot be sent without it: all.", "dashboard", "rm", "own", "--dry-run");
        await it.RunAsync("report", "send", "all");
        Assert.Contains("web-1", AttachmentOf(1), StringComparison.Ordinal);
        Assert.Contains("Filter: <code>shop</code>", AttachmentOf(1), StringComparison.Ordinal);
        await it.RunAsync("report", "rm", "all");

        // The earlier time makes yesterday's report due.
        server.IsDown = true;
        using var asReport = gateway!.For("report:shop");
        Assert.Null(await asReport.QueryAsync(AssetApi.Get, Empty.Value, default));
        await it.RunAsync([.. search, "--at", "00:00"]);
        await it.PrintsAsync("try again later", "report", "ls");
        Assert.NotNull(await asReport.QueryAsync(AssetApi.Get, Empty.Value, default));
        Assert.Null(await asReport.QueryAsync(DecisionApi.Users, Empty.Value, default));
        Assert.Null(await gateway.QueryAsync(AssetApi.Get, Empty.Value, default));
        gateway.Dispose();
        await it.StopHereAsync(Gateway);
        server.IsDown = false;
        await it.StartHereAsync(Gateway);
        await Wait.UntilAsync(async () => await ReadAsync() is { Error: null }, () => "the report is still failing");
        Assert.Equal(3, Mails().Count);
        Assert.Matches(@"shop: Search, .* 00:00:00 to .* 00:00:00 UTC", Mails()[2].Subject);
        await it.PrintsAsync("report shop scheduled", "history");

        await it.RunAsync("report", "--search", "process.name:shop", "--out", it.At("shop.html"));
        Assert.Contains("&lt;script&gt;", await File.ReadAllTextAsync(it.At("shop.html")), StringComparison.Ordinal);
        await it.RunAsync("report", "--search", "process.name:shop | stats count by host.name", "--out", it.At("shop.csv"));
        Assert.EndsWith("\nweb-1,1\n", await File.ReadAllTextAsync(it.At("shop.csv")), StringComparison.Ordinal);
        await SaysAsync("is HTML", "report", "--search", "process.name:shop", "--out", it.At("shop.pdf"));
        await it.RunAsync("report", "--out", it.At("overview.csv"));
        Assert.Matches(@"(?s)^panel,row,column,value\n.*,web-1,", await File.ReadAllTextAsync(it.At("overview.csv")));

        List<MimeMessage> Mails() =>
            [.. server.Mails.Where(mail => mail.MessageId!.Contains(".report@", StringComparison.Ordinal))];

        async Task SaysAsync(string warning, params string[] arguments)
        {
            var result = await it.TryAsync(arguments);
            Assert.Contains(warning, result.Error, StringComparison.Ordinal);
            Assert.Equal(0, result.Code);
        }

        string AttachmentOf(int index) => Assert.IsType<TextPart>(Assert.Single(Mails()[index].Attachments)).Text;

        async Task<ReportStatus?> ReadAsync() => (await it.Client.QueryAsync(ReportApi.List, Empty.Value, default))?.Reports[0];
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_report_of_a_tenant_arrives_once_through_a_new_epoch_and_a_restore()
    {
        await using var server = new Mailbox { IsDown = true };
        await using var rig = new RestoreRig(options => options with { Gateways = 1 });
        var it = rig.It;
        await it.StartAllHereAsync();
        var outdated = CopyOperatorFiles(it.Home, it.At("outdated"));
        await it.ChangeAsync("tenant", "add", "acme");
        await it.ChangeAsync("tenant", "set", "acme", "--output-network", "127.0.0.0/8", "--yes");
        await rig.SendAsync("provider-only", 1);
        await InAcmeAsync("output", "add", "mail", "--to", "mail", "address=soc@example.org", $"server={server.Address}");
        await InAcmeAsync(
            "report", "schedule", "all", "--search", "*", "--every", "month", "--format", "csv", "--output", "mail");
        await rig.FailsAsync("try again later", "report", "send", "all", "--tenant", "acme");
        var check = await InProcess.RunAsync(["check", "--domain", outdated]);
        Assert.Matches("(?m)^reports +PROBLEM +acme/all: .*try again later", check.Output);
        Assert.Matches("(?m)^acme +all .*try again later", await it.RunAsync("report", "ls", "--tenant", "all"));
        await it.PrintsAsync("\"tenant\":\"acme\"", "report", "ls", "--tenant", "all", "--json");
        await it.RunAsync("domain", "backup", rig.Backup);

        await it.ChangeAsync("tenant", "add", "beta");
        server.IsDown = false;
        await WaitUntilRecordedAsync();
        var attachment = Assert.IsType<TextPart>(Assert.Single(Assert.Single(Reports()).Attachments));
        Assert.DoesNotContain("provider-only", attachment.Text, StringComparison.Ordinal);

        // In the backup it is still due, but the gateway remembers it.
        await rig.BackUpNodesAsync();
        await rig.LoseAsync(rig.Nodes.FindAll(node => node.StartsWith("core", StringComparison.Ordinal)));
        await it.RunAsync("domain", "restore", rig.Backup, "--yes");
        it.ReadDescription();
        await it.ReadyAsync(rig.Nodes);
        await WaitUntilRecordedAsync();
        Assert.Single(Reports());
        await InAcmeAsync("report", "send", "all");
        Assert.Equal(2, Reports().Count);

        Task<string> InAcmeAsync(params string[] arguments) => it.RunAsync([.. arguments, "--tenant", "acme"]);

        List<MimeMessage> Reports() =>
            [.. server.Mails.Where(mail => mail.MessageId!.Contains(".report@", StringComparison.Ordinal))];

        Task WaitUntilRecordedAsync() => it.PrintsAsync("\"last_sent\":\"", "report", "ls", "--json", "--tenant", "acme");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_report_of_another_person_is_replaced_only_once_they_have_lost_the_right_to_it()
    {
        await using var server = new Mailbox();
        await using var it = new LiveDomain(options => options with { Replicas = 1, Gateways = 1, Relays = 0, PathFaults = 0 });
        await it.StartAllHereAsync();
        await it.ChangeAsync("domain", "add", "operator", "bob", "--role", "analyst");
        await it.RunAsync("output", "add", "mail", "--to", "mail", "address=soc@example.org", $"server={server.Address}");
        string[] schedule = ["report", "schedule", "weekly", "--search", "*", "--every", "week", "--output", "mail"];
        var ofBob = await InProcess.RunAsync([.. schedule, "--domain", Path.Combine(it.Home, "clients", "bob")]);
        Assert.True(ofBob.Code == 0, ofBob.Error);

        var (code, _, error) = await it.TryAsync(schedule);

        Assert.Equal(1, code);
        Assert.Matches("bob has scheduled the report weekly.*massif report rm weekly", error);
        await it.ChangeAsync("domain", "remove", "bob");
        await it.PrintsAsync("schedule it again", "report", "ls");
        await it.RunAsync(schedule);
    }

    private static string CopyOperatorFiles(string home, string copy)
    {
        var files = Directory.GetDirectories(home).Where(folder => Path.GetFileName(folder) != "nodes" && folder != copy)
            .SelectMany(folder => Directory.GetFiles(folder, "*", SearchOption.AllDirectories))
            .Concat(Directory.GetFiles(home));
        foreach (var file in files.ToList())
        {
            var target = Path.Combine(copy, Path.GetRelativePath(home, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }

        return copy;
    }
}
