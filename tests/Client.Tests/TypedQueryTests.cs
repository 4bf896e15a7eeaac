using Massif.Cep;
using Massif.Client.Queries;

namespace Massif.Client.Tests;

public sealed class TypedQueryTests
{
    private static readonly QueryAdvice Advice = new("TIME.", "STATISTICS.");

    [Theory]
    [InlineData("user:root", "user.name:root")]
    [InlineData("user=root", "user.name:root")]
    [InlineData("user = root", "user.name:root")]
    [InlineData("user: root", "user.name:root")]
    [InlineData("usr.name:root", "user.name:root")]
    [InlineData("User_Name:root", "user.name:root")]
    [InlineData("user.name.keyword:root", "user.name:root")]
    [InlineData("src_ip=1.2.3.4", "source.ip:1.2.3.4")]
    [InlineData("sorce.ip:10.0.0.0/8", "source.ip:10.0.0.0/8")]
    [InlineData("ip:fe80::1", "source.ip:fe80::1")]
    [InlineData("source.prot:22", "source.port:22")]
    [InlineData("host:LabSZ", "host.name:LabSZ")]
    [InlineData("path:/admin", "url.path:/admin")]
    [InlineData("status=failed", "event.outcome:failure")]
    [InlineData("status:404", "http.response.status_code:404")]
    [InlineData("tag:dmz", "tags has dmz")]
    [InlineData("x AND NOT (user:\"a b\")", "x AND NOT (user.name:\"a b\")")]
    [InlineData("_exists_:user.name", "exists user.name")]
    [InlineData("_missing_:user", "not exists user.name")]
    [InlineData("exists usr.name", "exists user.name")]
    [InlineData("failed -root", "failed NOT root")]
    [InlineData("failed -user.name:root", "failed NOT user.name:root")]
    [InlineData("-\"for root\"", "NOT \"for root\"")]
    [InlineData("+failed", "failed")]
    [InlineData("user.name == ro*", "user.name:ro*")]
    public void A_likely_mistake_is_searched_as_typed_and_gets_a_correction(string typed, string corrected)
    {
        var query = TypedQuery.Parse(typed, Advice);
        Assert.True(TypedSearch.TryRead(typed, out var condition, out _));
        Assert.Equal(condition, query.Condition);
        Assert.Equal(corrected, Assert.Single(query.Hints).Corrected);
        Assert.Equal((null, 0), (TypedQuery.Parse(corrected, Advice).Error, TypedQuery.Parse(corrected, Advice).Hints.Count));
    }

    [Theory]
    [InlineData("failed | stats count by source.ip", "STATISTICS.")]
    [InlineData("failed|top user", "STATISTICS.")]
    [InlineData("earliest=-1h", "TIME.")]
    [InlineData("country:CN", "There is no field 'country'")]
    [InlineData("ip:nowhere", "Did you mean the field source.ip?")]
    [InlineData("user.name root", "user.name:VALUE")]
    [InlineData("user.name:[a TO z]", "Ranges in brackets")]
    [InlineData("user.name:/ro.*/", "user.name matches \"ro.*\"")]
    public void Syntax_without_a_direct_equivalent_is_explained(string typed, string text)
    {
        var hint = Assert.Single(TypedQuery.Parse(typed, Advice).Hints);
        Assert.Contains(text, hint.Message, StringComparison.Ordinal);
        Assert.Null(hint.Corrected);
    }

    [Theory]
    [InlineData("failed password for user root")]
    [InlineData("\"user=root\" '-root' \"a | stats\"")]
    [InlineData("https://example.com/a?user=root file:///etc/passwd /login?user=root www.example.com/?host=x")]
    [InlineData("12:30:05 2026-12-01T08:00:00Z T12:30 -0500 +01:00")]
    [InlineData("fe80::1 fe80::1%eth0 dead:beef::1 [::1]:22 ::1 face::/16")]
    [InlineData("de:ad:be:ef:00:01 AA:BB:CC:DD:EE:FF 00:1a:2b:3c:4d:5e aa-bb-cc-dd-ee-ff")]
    [InlineData("example.com:443 host1:22 web-1:8080 localhost:80 10.0.0.1:22 nginx:1.25 main.c:42")]
    [InlineData("C:\\Windows std::vector mailto:a@example.com arn:aws:iam::1:root SHA256:abc")]
    [InlineData("sshd: error: maximum sshd[42]: pam_unix(sshd:auth)")]
    [InlineData("rm -rf bash -i --force CEF:0|Vendor|Product a || b")]
    [InlineData("user.name:root labels.site:a url.path:/admin/ exists source.ip host.name:web-*")]
    [InlineData("user.name == \"ro*\" and x")]
    public void Ordinary_text_and_valid_syntax_get_no_hint(string typed)
    {
        var query = TypedQuery.Parse(typed, Advice);
        Assert.Null(query.Error);
        Assert.Empty(query.Hints);
    }

    [Theory]
    [InlineData("source.port:>40000", "column 1: omit the ':': source.port > 40000")]
    [InlineData("x @timestamp>now-1h", "column 3: a query cannot compare times. TIME.")]
    [InlineData("usr.name == root", "column 1: there is no field 'usr.name'. Did you mean user.name?")]
    [InlineData("user.name:(root OR admin)", "column 1: to match one of several values, write user.name in (root, admin)")]
    [InlineData("source.port:[1 TO 5]", "column 1: ranges in brackets are not supported.")]
    [InlineData("failed | where n > 5", "column 8: pipes are not supported. STATISTICS.")]
    [InlineData("zzz == 1", "column 1: there is no field 'zzz'.")]
    public void An_error_is_about_what_was_typed(string typed, string error) =>
        Assert.StartsWith(error, TypedQuery.Parse(typed, Advice).Error, StringComparison.Ordinal);
}
