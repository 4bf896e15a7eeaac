using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

public sealed class AccessTallyTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_795_177_800);

    private readonly AccessTally _tally = new(DomainTenant.Default, new(1));

    [Fact]
    public void A_read_that_several_cores_record_counts_once_and_not_for_a_user_whom_an_operator_names()
    {
        foreach (var core in new[] { "core/core0", "core/core1", "core/core2" })
            _tally.Add(new(Now, AuditAction.Read) { Claimant = core, Client = "operator/eve", User = "ann" }, Now);
        _tally.Add(new(Now, AuditAction.SignInFailed) { Claimant = "console/web", User = "ann" }, Now);
        Assert.Equal(["ann 0 1", "eve 1 0"], _tally.ListPeople().Texts("who", "other_reads", "failed_sign_ins"));
        Assert.Empty(_tally.ListUnconfirmed().Rows);
    }

    [Fact]
    public void One_core_can_neither_accuse_nor_displace_anyone()
    {
        for (var i = 0; i < 20_000; i++) Read(0, $"aaa{i}", "invented");
        for (var i = 0; i < 7; i++) Read(1, "ann", "real");
        Read(2, "ann", "real");
        Read(3, "ann", "real");
        Read(3, "eve", "asked one core");

        var people = _tally.ListPeople();
        Assert.Equal(["ann 1"], people.Texts("who", "search_requests"));
        Assert.False(people.IsCut);
        Assert.Equal(["ann route=/v1/search where=real 1"], _tally.ListActions().Texts("who", "what", "count"));
        Assert.Equal(["core/core1 ann 6", "core/core3 eve 1"], _tally.ListUnconfirmed().Texts("claimed_by", "who", "count")[^2..]);
    }

    [Fact]
    public void A_busy_month_has_exact_totals_and_lists_something_of_everyone()
    {
        for (var person = 0; person < 25; person++)
        {
            for (var search = 0; search < 600; search++)
            {
                Read(0, $"user{person}", $"{search} {new string('x', 200)}");
                Read(1, $"user{person}", $"{search} {new string('x', 200)}");
            }
        }

        var (people, actions) = (_tally.ListPeople(), _tally.ListActions());
        Assert.Equal(Enumerable.Repeat("600", 25), people.Texts("search_requests"));
        Assert.Equal(people.Texts("who"), actions.Texts("who").Distinct());
        Assert.Equal((false, true, true), (people.IsCut, actions.IsCut, actions.IsExcerpt));
    }

    [Fact]
    public void A_tenant_sees_its_removed_keys_and_its_tokens_and_nothing_that_another_tenant_claims()
    {
        var tally = new AccessTally(new(1, "acme"), new(0));
        var search = new AuditRecord(Now, AuditAction.Search) { Details = new Dictionary<string, string> { ["tenant"] = "acme" } };
        tally.Add(search with { Claimant = "operator/removed", Owner = "acme", User = "removed" }, Now);
        tally.Add(search with { Claimant = "console/web", User = "token:bot" }, Now);
        tally.Add(search with { Claimant = "console/web", User = "support" }, Now);
        tally.Add(search with { Claimant = "console/rival", Owner = "rival", User = "acme/framed" }, Now);
        Assert.Equal(["(the provider) 1", "acme/token:bot 1", "removed 1"], tally.ListPeople().Texts("who", "console_searches"));
    }

    private void Read(int core, string who, string where)
    {
        var details = new Dictionary<string, string> { ["route"] = "/v1/search", ["where"] = where };
        _tally.Add(new(Now, AuditAction.Read) { Claimant = $"core/core{core}", Client = $"operator/{who}", Details = details }, Now);
    }
}
