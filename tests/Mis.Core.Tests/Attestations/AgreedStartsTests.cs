using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Replicated.Attestations;

namespace Massif.Mis.Core.Tests.Attestations;

public sealed class AgreedStartsTests : IDisposable
{
    private const long Second = 1_000_000_000, Day = 86_400 * Second;

    private readonly NodeKeys _keys = NodeKeys.Create();
    private DomainDescription _domain;
    private TestState _test;
    private long _time = Day;

    public AgreedStartsTests() => _test = new(_domain = DomainAt(FeatureLevels.Newest));

    private AgreedStarts Starts => _test.State.Get<AgreedStarts>();

    private CoreStatement? Statement => Starts.StandingOf(_domain.Nodes[0], _time)?.Statement;

    private int Alarms =>
        _test.State.Correlation.Store.After(0, 100).Alarms.Count(one => one.Read().RuleId == BuiltInRule.WardenBypassed.Id);

    public void Dispose() => _keys.Dispose();

    [Fact]
    public void Only_a_warden_announces_starts_and_only_well_formed_ones()
    {
        Assert.Equal(RejectionCodes.Forbidden, Post(StartIds.Format(1), "core/core1"));
        string[] malformed = ["", "1", "00000000000G", "000000000001 ", StartIds.Format(new ulong[StartIds.MaxCount + 1])];
        Assert.All(malformed, body => Assert.Equal(RejectionCodes.Invalid, Post(body)));
        Assert.Empty(Starts.Watched);
        Assert.Null(Post(StartIds.Format(1, 2)));
        Assert.Equal(RejectionCodes.Recorded, Post(StartIds.Format(1, 2)));
        Assert.Equal([1UL, 2UL], Starts.StandingOf(_domain.Nodes[0], _time)!.Announced.ToArray());
    }

    [Theory]
    [InlineData(StartIds.Topic, true)]
    [InlineData(Contracts.Attestation.Topic, true)]
    [InlineData("custody", false)]
    public void A_start_warden_can_post_only_about_starts(string topic, bool isValid)
    {
        var core = _domain.Nodes[0];
        var domain = DomainEdit.Next(_domain, [core with { Warden = null, StartWarden = core.Warden }]);
        var post = Claim.SignPost(domain, "warden/core1", _keys.Signature, DateTimeOffset.UnixEpoch, topic, "{}");
        Assert.Equal(isValid, Claim.Verify(post, domain) is null);
    }

    [Theory]
    [InlineData(null, false, true)]
    [InlineData(true, true, true)]
    [InlineData(false, false, false)]
    public void The_setting_decides_whether_a_node_is_watched_before_and_after_an_announcement(bool? required, bool before, bool after)
    {
        Begin(DomainEdit.RequireAttestation(_domain, required));
        Begin(DomainEdit.Next(_domain, _domain.Nodes));
        Assert.Equal(before, Statement is not null);
        Post(StartIds.Format(1));
        Assert.Equal(after, Statement is not null);
        Begin(DomainEdit.Next(_domain, [_domain.Nodes[0] with { Warden = new(new byte[] { 2 }, _keys.Public) }]));
        Assert.Equal(before, Statement is not null);
        Begin(DomainEdit.Next(_domain, [_domain.Nodes[0] with { Warden = null }]));
        Assert.Null(Statement);
    }

    [Fact]
    public void A_statement_from_before_an_announcement_raises_no_alarm()
    {
        Post(StartIds.Format(1));
        var outdated = Statement;
        Post(StartIds.Format(1, 2));
        Confirm(outdated);
        Assert.Equal(0, Alarms);
        Confirm(Statement);
        Assert.Equal(1, Alarms);
    }

    [Fact]
    public void The_next_alarm_needs_another_day_or_another_start_by_the_warden()
    {
        Post(StartIds.Format(1));
        Confirm(Statement);
        Begin(DomainEdit.Next(_domain, _domain.Nodes));
        Assert.Null(Statement);
        _time += Day;
        Confirm(Statement);
        Post(StartIds.Format(1, 2));
        Confirm(Statement);
        Assert.Equal(3, Alarms);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(true)]
    public void After_a_restore_a_node_is_watched_only_once_its_warden_has_announced_again(bool? required)
    {
        Begin(DomainEdit.RequireAttestation(_domain, required));
        Post(StartIds.Format(1));
        Begin(DomainEdit.Restart(_domain, _domain.Nodes, Digest.Of([]), "ann"));
        Assert.Null(Statement);
        Cut(() => { });
        Begin(DomainEdit.Next(_domain, _domain.Nodes));
        Assert.Null(Statement);
        Assert.Null(Post(StartIds.Format(1)));
        Assert.NotNull(Statement);
    }

    [Fact]
    public void A_node_counts_as_bypassed_until_its_warden_announces_another_start()
    {
        Post(StartIds.Format(1));
        Assert.Empty(Starts.Bypassed);
        Confirm(Statement);
        _time += 2 * Day;
        Begin(DomainEdit.Next(_domain, _domain.Nodes));
        Post(StartIds.Format(1));
        Assert.Equal(["core1"], Starts.Bypassed);
        Post(StartIds.Format(1, 2));
        Assert.Empty(Starts.Bypassed);
    }

    [Fact]
    public void A_restore_does_not_end_a_bypass()
    {
        Post(StartIds.Format(1));
        Confirm(Statement);
        Begin(DomainEdit.Restart(_domain, _domain.Nodes, Digest.Of([]), "ann"));
        Cut(() => { });
        Assert.Equal(["core1"], Starts.Bypassed);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(false)]
    public void A_bypass_does_not_count_once_the_warden_need_not_announce_starts(bool? required)
    {
        Begin(DomainEdit.RequireAttestation(_domain, true));
        Confirm(Statement);
        Assert.Equal(["core1"], Starts.Bypassed);
        Begin(DomainEdit.RequireAttestation(_domain, required));
        Assert.Empty(Starts.Bypassed);
    }

    [Fact]
    public void Level_3_does_not_know_the_post()
    {
        _test = new(_domain = DomainAt(FeatureLevels.Level3));
        Assert.Equal(RejectionCodes.Invalid, Post(StartIds.Format(1)));
    }

    private DomainDescription DomainAt(int level)
    {
        var core = new DomainNode(new(0), "core1", NodeRole.Core, [], null, default, _keys.Public);
        core = core with { Warden = new(new byte[] { 1 }, _keys.Public) };
        return new("test", 0, 0, 0, 1, false, [core], [new("events", StreamClass.Bulk, ChannelPaths.One)], new(), level);
    }

    private void Begin(DomainDescription next)
    {
        var snapshot = _test.Snapshot();
        _test = new(_domain = next);
        _test.Restore(snapshot);
    }

    /// <summary>Orders a post even if admission rejects it, as a faulty leader would. Returns the code of that rejection.</summary>
    private string? Post(string body, string sender = "warden/core1")
    {
        var post = Claim.SignPost(_domain, sender, _keys.Signature, DateTimeOffset.UnixEpoch.AddTicks(_time / 100), StartIds.Topic, body);
        var rejection = _test.State.Posts!.Admit(post, _time);
        Cut(() => _test.State.Posts.Decide(post, _time));
        return rejection?.Code;
    }

    private void Confirm(CoreStatement? statement) => Cut(() => Starts.Confirm(statement!.Value, _time));

    private void Cut(Action apply)
    {
        _time += Second;
        foreach (var application in _test.State.Applications) application.BeginCut(_time);
        apply();
        foreach (var application in _test.State.Applications) application.EndCut();
    }
}
