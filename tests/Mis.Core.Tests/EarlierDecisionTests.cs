using Massif.Domain;
using Massif.Reb.Kernel;

namespace Massif.Mis.Core.Tests;

/// <summary>Whoever has seen what operators signed can post it again and again.</summary>
public sealed class EarlierDecisionTests : IDisposable
{
    private const string Rules = "rules: [{id: one, version: 1, title: One, where: exists source.ip, key: [source.ip]}]\n";

    private readonly ApiDomain _test = new();
    private readonly NodeKeys _keys = NodeKeys.Create();
    private readonly Telemetry.Counters _counters = new();
    private readonly DomainDescription _domain;
    private readonly PairwiseKeys _macs;
    private readonly CoreHost _host;

    public EarlierDecisionTests()
    {
        _domain = _test.At(FeatureLevels.Level1, new DomainOperator("ann", OperatorRole.Admin, _keys.Public.Signature));
        var self = new NodeIndex(0);
        _macs = new(_domain, self, _keys.Agreement);
        var parts = new ReplicaParts(
            _domain, self, _macs, new(_domain, self, _keys.Signature), new(_domain), new FakeLinks(), new MemoryDisk(),
            JournalLimitBytes: 64L * 1024 * 1024, StopAtFreePercent: 5, static () => 1, _counters);
        _host = new(parts, Cep.RuleSet.Empty, new(new(1_000_000_000), 1_700_000_000_000_000_000, ClockQuality.Sync, 100));
    }

    public void Dispose()
    {
        _macs.Dispose();
        _keys.Dispose();
        _test.Dispose();
    }

    /// <summary>To read thousands of rules takes seconds, in which the core does nothing else.</summary>
    [Theory]
    [InlineData(DecisionKind.Rules, Rules)]
    [InlineData(DecisionKind.Outputs, "outputs: []\n")]
    public void An_earlier_decision_is_refused_before_its_text_is_read(string kind, string text)
    {
        HasDecided(kind, text, second: 20);
        Assert.Equal(RejectionCodes.Superseded, Decide(kind, "what nobody can read: [\n", second: 19));
        Assert.Equal(RejectionCodes.Superseded, Decide(kind, "what nobody can read: [\n", second: 20));
    }

    [Theory]
    [InlineData(DecisionKind.Rules, Rules)]
    [InlineData(DecisionKind.Outputs, "outputs: []\n")]
    public void Earlier_decisions_leave_room_for_a_new_one(string kind, string text)
    {
        HasDecided(kind, text, second: 20);
        for (var second = 1; second < 20; second++) Decide(kind, text, second);
        Assert.Null(Decide(kind, text, second: 21));
    }

    /// <summary>A client sends a decision to all cores. Some may have ordered it before it comes to the last one.</summary>
    [Theory]
    [InlineData(DecisionKind.Rules, Rules)]
    [InlineData(DecisionKind.Outputs, "outputs: []\n")]
    public void The_decision_that_holds_is_no_error_when_it_comes_again(string kind, string text)
    {
        HasDecided(kind, text, second: 20);
        Assert.Null(Decide(kind, text, second: 20));
    }

    [Fact]
    public void Rejections_are_limited_for_the_client_that_sends_them()
    {
        var bad = Sign(DecisionKind.Rules, "rules: [\n", second: 90).ToBytes();
        var good = Sign(DecisionKind.Rules, Rules, second: 91).ToBytes();
        string? Send(byte[] decision, string sender, int second = 100) =>
            _host.Decide(decision, DateTimeOffset.FromUnixTimeSeconds(second), sender)?.Code;

        // Neither a forged signature nor a replay by somebody else costs the signer anything.
        byte[] forged = [(byte)'x', .. bad];
        for (var i = 0; i < 2 * Admission.DecisionBurst; i++) Assert.Equal(RejectionCodes.Unauthenticated, Send(forged, "ann"));
        foreach (var sender in new[] { "eve", "ann" })
        {
            for (var i = 0; i < Admission.DecisionBurst; i++) Assert.Equal(RejectionCodes.Invalid, Send(bad, sender));
            Assert.Equal(RejectionCodes.RateLimited, Send(bad, sender));
        }

        Assert.Equal(RejectionCodes.RateLimited, Send(good, "ann"));
        Assert.Null(Send(good, "ann", second: 105));
        Assert.Equal(3, _counters.Of("massif_submissions_limited_total{kind=\"decision\"}").Value);
    }

    private void HasDecided(string kind, string text, int second) =>
        _host.State.Decisions.Decide(Sign(kind, text, second), time: second * 1_000_000_000L);

    private string? Decide(string kind, string text, int second) =>
        _host.Decide(Sign(kind, text, second).ToBytes(), DateTimeOffset.FromUnixTimeSeconds(100))?.Code;

    private SignedText Sign(string kind, string text, int second) =>
        SignedText.Sign(_domain, kind, "ann", _keys.Signature, DateTimeOffset.FromUnixTimeSeconds(second), text);
}
