using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Query.Intel;
using Massif.Replicated.Decisions;
using Massif.Replicated.Tokens;
using NSec.Cryptography;
using static Massif.Contracts.TokenScopes;

namespace Massif.Mis.Core.Tests.Accounts;

/// <summary>What the cores apply for a token, whatever its console has checked.</summary>
public sealed class TokenScopeTests
{
    private const string Forbidden = RejectionCodes.Forbidden, Block = "do: deny\naddresses: [203.0.113.9]\n";

    private DecisionRig _rig = new();

    private static string Comment => DecisionRig.Comment("seen");

    [Fact]
    public void Each_scope_allows_only_its_own_decisions()
    {
        AddList("ours");
        AddList("theirs");
        (string Kind, string Text, string[] Scopes)[] cases =
        [
            (DecisionKind.Alarms, Comment, [AlarmsWrite]),
            (DecisionKind.Alarms, $"do: close\nalarms: [{DecisionRig.Alarm}]\nuntil: \"1970-01-20T00:00:00Z\"\n", []),
            (DecisionKind.Alarms, "do: unexcept\nexception: 1\n", []),
            (DecisionKind.Incidents, $"{new IncidentEdit(IncidentEdit.Report, DecisionRig.Alarm, [new('a', 64)])}", []),
            (DecisionKind.Intel, Edit("ours", "192.0.2.7"), [ListsWrite, "lists:write:ours"]),
            (DecisionKind.Intel, Edit("theirs", "192.0.2.7"), [ListsWrite]),
            (DecisionKind.Intel, Edit("new", "192.0.2.7", replaces: ""), []),
            (DecisionKind.Commands, Block, [BlocksPropose, BlocksWrite]),
            (DecisionKind.Commands, "do: allow\naddresses: [203.0.113.9]\n", []),
            (DecisionKind.Rules, "not: [even, parsed", []),
        ];
        foreach (var (number, scope) in All.Append("lists:write:ours").Index())
        {
            var token = Create($"t{number}", scope);
            foreach (var (kind, text, scopes) in cases)
                Assert.Equal((scope, text, scopes.Contains(scope) ? null : Forbidden), (scope, text, _rig.Order(kind, token, text)));
        }
    }

    [Fact]
    public void Only_blocks_write_orders_and_lifts_blocks_or_edits_a_list_that_blocks()
    {
        var (careful, trusted) = (Create("careful", BlocksPropose, ListsWrite), Create("trusted", BlocksWrite, ListsWrite));
        Assert.Null(_rig.Order(Keyed(DecisionKind.Commands, careful, Block, 1)));
        Assert.Null(_rig.Order(Keyed(DecisionKind.Commands, trusted, Block, 2)));
        var (proposed, sent) = (Find(1)!, Find(2)!);
        Assert.Equal((true, CommandStage.Proposed), (proposed.IsProposed, _rig.State.Commands.Find(proposed.Subject!)!.State));
        Assert.Equal((false, CommandStage.Sent), (sent.IsProposed, _rig.State.Commands.Find(sent.Subject!)!.State));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Commands, trusted, End(CommandVerb.Approve, proposed.Subject!)));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Commands, careful, End(CommandVerb.Undo, sent.Subject!)));
        Assert.Null(_rig.Order(DecisionKind.Commands, trusted, End(CommandVerb.Undo, sent.Subject!)));

        Assert.Null(_rig.Order(DecisionKind.Commands, "operator", "do: allow\naddresses: [203.0.113.20]\n"));
        var allowed = CommandRecord.FromJson(System.Text.Encoding.UTF8.GetString(_rig.State.Commands.After(0).Commands.Last().Span))!;
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Commands, trusted, End(CommandVerb.Undo, allowed.Id)));

        AddList("bad");
        var rule = "where: source.ip listed_in bad, key: [source.ip], reaction: {deny: source.ip, for: 1h, mode: on}";
        Assert.Null(_rig.Order(DecisionKind.Rules, "operator", $"rules: [{{id: one, version: 1, title: One, {rule}}}]\n"));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Intel, careful, Edit("bad", "192.0.2.7")));
        Assert.Null(_rig.Order(DecisionKind.Intel, trusted, Edit("bad", "192.0.2.7")));

        static string End(CommandVerb verb, string id) => $"{new CommandRequest(verb) { Commands = [id] }}";
    }

    [Fact]
    public void An_expired_or_revoked_token_and_that_of_another_tenant_decide_nothing()
    {
        var end = DateTimeOffset.FromUnixTimeSeconds(_rig.Second + 100);
        Assert.Null(Change(new("brief", TokenApi.HashOf("brief"), [], end, Scopes: [AlarmsWrite])));
        var soar = Create("soar", AlarmsWrite);
        _rig.Restart();
        Assert.Null(_rig.Order(DecisionKind.Alarms, DecisionRig.Console + "token:brief", Comment));
        _rig.Second += 100;
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Alarms, DecisionRig.Console + "token:brief", Comment));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Alarms, DecisionRig.Console + "acme/token:soar", Comment));

        var tokens = _rig.State.Get<AgreedTokens>().Current.Tokens;
        var view = _rig.Domain.ViewOf(new(1, "acme") { Operators = [new("own", OperatorRole.Console, null!)] });
        var acme = new Authorizer(view, () => _rig.Users, () => new([], [], 0)) { Provider = _rig.State.Authorizer, Tokens = () => tokens };
        Assert.NotNull(acme.FindToken("own", "token:soar"));
        Assert.NotNull(acme.FindToken("console1", "acme/token:soar"));
        Assert.Null(acme.FindToken("console1", "token:soar"));
        Assert.Null(acme.FindToken("console1", "globex/token:soar"));

        Assert.Null(_rig.Order(DecisionKind.Tokens, "operator", $"{new TokenEdit("soar")}"));
        Assert.Equal(Forbidden, _rig.Order(DecisionKind.Alarms, soar, Comment));
    }

    [Fact]
    public void A_key_counts_once_for_a_day_also_after_a_restart()
    {
        var soar = Create("soar", AlarmsWrite);
        Assert.Null(_rig.Order(Keyed(DecisionKind.Alarms, soar, Comment, 1)));
        _rig.Restart();
        _rig.Second += TokenRequestRecord.Lifetime - 10;
        Assert.Equal(RejectionCodes.Duplicate, _rig.Order(Keyed(DecisionKind.Alarms, "operator/token:soar", Comment, 1)));
        _rig.Second += 10;
        Assert.Null(_rig.Order(Keyed(DecisionKind.Alarms, soar, Comment, 1)));
        Assert.Single(_rig.State.Get<AgreedRequests>().Current.Requests);
        var malformed = _rig.Sign(DecisionKind.Alarms, soar, Comment) with { Notes = DecisionNotes.None.Add("key", "x") };
        Assert.Equal(RejectionCodes.Invalid, _rig.Order(malformed));
    }

    [Fact]
    public void A_busy_token_displaces_only_its_own_keys()
    {
        var requests = _rig.State.Get<AgreedRequests>();
        var busy = Enumerable.Range(1, requests.Limit - 1).Select(number => RequestOf("busy", number));
        requests.Current = new([RequestOf("quiet", 0), .. busy]);
        requests.Add(RequestOf("busy", requests.Limit));
        Assert.Equal((requests.Limit, "quiet", null), (requests.Current.Requests.Length, Find(0)?.Token, Find(1)));

        TokenRequestRecord RequestOf(string token, int number) => new(token, $"{number:x32}", "", _rig.Second, number, null, false);
    }

    [Fact]
    public void Tokens_leave_half_of_the_receipts_of_their_console()
    {
        var soar = Create("soar", AlarmsWrite);
        var codes = Enumerable.Range(0, ReceiptLog.MaxPerSigner / 2).Select(number => Order(soar, $"x{number}")).ToHashSet();
        Assert.Equal([RejectionCodes.Invalid], codes);
        Assert.Equal(RejectionCodes.Busy, _rig.State.Decisions.Admit(_rig.Sign(DecisionKind.Alarms, soar, Comment), Nanoseconds())?.Code);
        _rig.SetUsers(new Person("ann", PersonRole.Analyst));
        Assert.Null(Order(DecisionRig.Console + "ann", Comment));

        string? Order(string signer, string text) => _rig.Order(DecisionKind.Alarms, signer, text, _rig.Second);

        long Nanoseconds() => _rig.Second * 1_000_000_000;
    }

    [Fact]
    public void Edits_for_any_revision_add_up_and_keep_the_expiry()
    {
        var (soar, end) = (Create("soar", ListsWrite), DateTimeOffset.FromUnixTimeSeconds(_rig.Second + 1_000));
        Assert.Null(_rig.Order(DecisionKind.Intel, "operator", Edit("ours", "192.0.2.1", replaces: "", end)));
        var revisions = new HashSet<string>();
        foreach (var address in new[] { "192.0.2.2", "192.0.2.3", "192.0.2.2" })
        {
            Assert.Null(_rig.Order(DecisionKind.Intel, soar, Edit("ours", address)));
            Assert.True(revisions.Add(_rig.State.Intel.Table.Find("ours")!.Info.Revision));
        }

        var list = _rig.State.Intel.Table.Find("ours")!.Info;
        Assert.Equal(3, list.Indicators);
        Assert.Equal(end, list.Expires);
        Assert.Equal(RejectionCodes.Invalid, _rig.Order(DecisionKind.Intel, soar, Edit("absent", "192.0.2.2")));
    }

    [Fact]
    public void Scopes_are_checked_and_level_4_has_none()
    {
        QueryToken token = new("a", TokenApi.HashOf("a"), []);
        Assert.Equal(RejectionCodes.Invalid, Change(token with { Scopes = ["rules:write"] }));
        Assert.Equal(RejectionCodes.Invalid, Change(token with { Scopes = [AlarmsWrite], Channels = ["events"] }));
        _rig = new(FeatureLevels.Level4);
        Assert.Equal(RejectionCodes.Invalid, Change(token with { Scopes = [AlarmsWrite] }));
        AddList("ours");
        Assert.Equal(RejectionCodes.Conflict, _rig.Order(DecisionKind.Intel, "operator", Edit("ours", "192.0.2.7")));
    }

    [Theory]
    [InlineData(OperatorRole.Admin, DecisionKind.Alarms, null)]
    [InlineData(OperatorRole.Admin, DecisionKind.Commands, RejectionCodes.NeedsApproval)]
    [InlineData(OperatorRole.Admin, DecisionKind.Tokens, Forbidden)]
    [InlineData(OperatorRole.Analyst, DecisionKind.Alarms, Forbidden)]
    public void An_administrator_signs_for_a_token_without_approving(OperatorRole role, string kind, string? code)
    {
        using var key = Key.Create(SignatureAlgorithm.Ed25519);
        var domain = new DomainDescription("test", 0, 0, 0, 1, false, _rig.Domain.Nodes, _rig.Domain.Channels, new())
        {
            Operators = [new("ann", role, key.PublicKey)],
            Approvals = new(new Dictionary<string, ApprovalRule> { ["commands"] = new(1, 0) }),
        };
        Assert.Equal(code, SignedText.SignPrecise(domain, kind, "ann/token:soar", key, DateTimeOffset.UnixEpoch, "x").Verify(domain)?.Code);
    }

    private static string Edit(string list, string address, string replaces = IntelEdit.AnyRevision, DateTimeOffset? expires = null)
    {
        var records = new ArrayBufferWriter<byte>();
        new Indicator(IndicatorKey.Parse(address), Indicator.Never).Write(records);
        return $"{new IntelEdit(list, replaces, records.WrittenSpan.ToArray(), expires)}";
    }

    private void AddList(string name) => Assert.Null(_rig.Order(DecisionKind.Intel, "operator", Edit(name, "192.0.2.1", replaces: "")));

    private string? Change(QueryToken token) => _rig.Order(DecisionKind.Tokens, "operator", $"{new TokenEdit(token.Name, token)}");

    private string Create(string name, params string[] scopes)
    {
        Assert.Null(Change(new(name, TokenApi.HashOf(name), [], Scopes: scopes)));
        return $"{DecisionRig.Console}token:{name}";
    }

    private SignedText Keyed(string kind, string signer, string text, int key) =>
        _rig.Sign(kind, signer, text) with { Notes = DecisionNotes.None.Add("key", $"{key:x32}").Add("request", $"{0:x32}") };

    private TokenRequestRecord? Find(int key) => _rig.State.Get<AgreedRequests>().Find($"{key:x32}", _rig.Second);
}
