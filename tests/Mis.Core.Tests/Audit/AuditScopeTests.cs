using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Audit.Reports;
using NSec.Cryptography;

namespace Massif.Mis.Core.Tests.Audit;

public sealed class AuditScopeTests
{
    private const string Origin = "massif/test/1";

    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_795_177_800);
    private static readonly Key[] Keys = [.. Enumerable.Range(0, 4).Select(_ => Key.Create(SignatureAlgorithm.Ed25519))];
    private static readonly DomainDescription Four = new("test", 1, 0, 0, 1, false, [.. Keys.Select(CoreOf)], [], new());

    [Fact]
    public void A_report_needs_the_signatures_of_f_plus_one_cores()
    {
        var (file, policy) = (new AuditFile(Origin, "page\n", "{}", []), DomainPolicy.OfCores(Four, Origin));
        Assert.Null(SignedBy(0, 3).CheckCores(policy));
        Assert.NotNull(SignedBy(0, 0).CheckCores(policy));
        Assert.NotNull((SignedBy(0, 3) with { Page = "other\n" }).CheckCores(policy));

        AuditFile SignedBy(params int[] cores) => file with
        {
            Signatures = [.. cores.SelectMany(core => DomainPolicy.Sign(Four, $"core{core}", Keys[core], Origin, file.Note, Now))],
        };
    }

    [Fact]
    public void Only_recent_signed_statements_about_the_tenant_count()
    {
        var real = StorageOf(0, first: 50).Sign(Four, Keys[0]);
        SignedStorage[] invalid =
        [
            real with { Statement = StorageOf(0, first: 1).Sign(Four, Keys[0]).Statement },
            StorageOf(1, first: 1).Sign(Four, Keys[0]),
            (StorageOf(1, first: 1) with { Time = Now.AddHours(-1) }).Sign(Four, Keys[1]),
            (StorageOf(1, first: 1) with { Tenant = "acme" }).Sign(Four, Keys[1]),
            (StorageOf(1, first: 1) with { Expired = "nonsense" }).Sign(Four, Keys[1]),
            (StorageOf(1, first: 1) with { Channels = [null!] }).Sign(Four, Keys[1]),
            (StorageOf(1, first: 1) with { Losses = [new(new('x', 9_000), 1, 2, Now, Now)] }).Sign(Four, Keys[1]),
            real,
        ];
        Assert.All(invalid, other =>
            Assert.Equal(50ul, CoreStorage.Verify([other, real], Four, DomainTenant.DefaultName, Now).Single().Channels[0].First));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1_000)]
    public void One_core_cannot_move_the_start_of_the_history(ulong claimed)
    {
        var scope = new ReportScope(
            Four, DomainTenant.Default, Now, Now, [StorageOf(0, claimed), StorageOf(1, 50), StorageOf(2, 50), StorageOf(3, 50)]);
        Assert.Equal(50ul, scope.FindPositions(2_000)!.First);
    }

    [Fact]
    public void Ten_thousand_sources_fit_and_a_flood_of_them_is_marked_as_cut()
    {
        var table = new EventFigures(new(Four, DomainTenant.Default, Now, Now, [])).Sources;
        for (var number = 0; number < 20_000; number++)
        {
            if (number == 10_000) Assert.False(table.IsCut);
            table.Add($"web-{number}.fra.prod.example.com", "systemd-logind", "192.168.100.200", Now, Now, 1_000_000_000L);
        }

        Assert.True(table.IsCut);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void One_core_cannot_make_the_list_of_gaps_incomplete(int claiming, bool isCut)
    {
        var storage = Enumerable.Range(0, 4).Select(core => StorageOf(core, 1) with { HasMoreLosses = core < claiming });
        var scope = new ReportScope(Four, DomainTenant.Default, Now, Now, [.. storage]);
        Assert.Equal(isCut, new StorageFigures(scope, new([], new Dictionary<string, string>(), [], []), Now).ListLosses().IsCut);
        Assert.Equal(isCut ? 0 : 1, scope.Notes.Count);
    }

    [Theory]
    [InlineData(1, 100, 100)]
    [InlineData(4, 100, 40)]
    [InlineData(4, 50, 100)]
    public void Lost_history_does_not_count_as_kept(int claiming, int lostSinceDays, int daysKept)
    {
        var loss = new HistoryLoss("", 1, 9, Now.AddDays(-lostSinceDays), Now.AddDays(-40));
        var storage = Enumerable.Range(0, 4).Select(core => StorageOf(core, 1) with
        {
            Channels = [new("", 365, 1, IsEvicted: false, Cold: Now.AddDays(-100))],
            Losses = core < claiming ? [loss] : [],
        });
        var scope = new ReportScope(Four, DomainTenant.Default, Now, Now, [.. storage]);
        var row = new StorageFigures(scope, new([], new Dictionary<string, string>(), [], []), Now).ListRetention().Rows.Single();
        Assert.Equal((daysKept, claiming > 1), ((int)row["days_kept"]!, row["latest_loss_ended"] is not null));
    }

    [Fact]
    public void A_statement_that_escaping_makes_too_long_is_left_out()
    {
        Assert.NotNull(SignedStorage.Rewrite(Encoding.UTF8.GetBytes(ApiJson.Write(StorageOf(0, 1).Sign(Four, Keys[0])))));
        var growing = new string('\u007f', AuditReportApi.MaxStatementLength / 2);
        var response = $$"""{"core":"core0","statement":"{{growing}}","signature":""}""";
        Assert.Null(SignedStorage.Rewrite(Encoding.UTF8.GetBytes(response)));
    }

    [Theory]
    [InlineData(0, 5, false)]
    [InlineData(0, 60, true)]
    [InlineData(3_600, 60, false)]
    [InlineData(3_600, 600, true)]
    [InlineData(-200, 5, false)] // The requester's clock is ahead.
    public void A_checkpoint_must_be_recent_and_cover_the_period(int secondsSinceEnd, int secondsLeftOut, bool isTooOld)
    {
        var scope = new ReportScope(Four, DomainTenant.Default, Now.AddDays(-1), Now.AddSeconds(-secondsSinceEnd), []);
        Assert.Equal(isTooOld, scope.IsTooOld(Now.AddSeconds(-secondsLeftOut), Now));
    }

    [Fact]
    public void The_title_of_an_incident_does_not_make_its_report_an_audit_report()
    {
        Assert.False(AuditFile.Resembles("<h1>Audit report was deleted</h1>"));
        Assert.True(AuditFile.Resembles($"{AuditFile.Heading}</h1>"));
    }

    private static DomainNode CoreOf(Key key, int index) =>
        new(new((ushort)index), $"core{index}", NodeRole.Core, [], null, default, new(null!, key.PublicKey));

    private static CoreStorage StorageOf(int core, ulong first) =>
        new($"core{core}", DomainTenant.DefaultName, Now, [new("", 30, first, IsEvicted: false)]);
}
