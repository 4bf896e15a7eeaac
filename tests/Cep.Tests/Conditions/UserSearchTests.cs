using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class UserSearchTests
{
    private const string OfAddress = "(source.ip == 10.0.0.1 or destination.ip == 10.0.0.1 or event.original contains 10.0.0.1 " +
        "and event.original matches \"\\\\b10\\\\.0\\\\.0\\\\.1\\\\b\")";

    [Theory]
    [InlineData("user.name  == deploy", "user.name  == deploy")] // A condition stays as it is.
    [InlineData("deploy", "event.original like \"*deploy*\"")]
    [InlineData("Failed password", "event.original like \"*Failed*\" and event.original like \"*password*\"")]
    [InlineData("\"Failed password\" OR fail*d", "event.original like \"*Failed password*\" or event.original like \"*fail*d*\"")]
    [InlineData("10.0.0.1", OfAddress)]
    [InlineData("not 10.0.0.1", "not " + OfAddress)]
    [InlineData("10.0.0.0/8", "(source.ip == 10.0.0.0/8 or destination.ip == 10.0.0.0/8)")]
    [InlineData("fe80::1", "(source.ip == fe80::1 or destination.ip == fe80::1 or event.original like \"*fe80::1*\")")]
    [InlineData("12:30:05", "event.original like \"*12:30:05*\"")]
    [InlineData("uid=0", "event.original like \"*uid=0*\"")]
    [InlineData("C:\\Windows\\", "event.original like \"*C:\\\\\\\\Windows\\\\\\\\*\"")]
    [InlineData("user.name:deploy", "user.name == deploy")]
    [InlineData("user.name=deploy", "user.name == deploy")]
    [InlineData("user.name = \"a b\"", "user.name == \"a b\"")]
    [InlineData("host.name:web-* && NOT event.outcome:failure", "host.name like \"web-*\" and not event.outcome == failure")]
    [InlineData("message:\"for root\"", "message like \"*for root*\"")]
    [InlineData("source.ip==10.0.0.2 AND (root || admin)",
        "source.ip == 10.0.0.2 and (event.original like \"*root*\" or event.original like \"*admin*\")")]
    [InlineData("user.name in (root, 'a b') exists source.ip x",
        "user.name in (root, \"a b\") and exists source.ip and event.original like \"*x*\"")]
    public void What_people_type_becomes_a_condition_of_level_3(string typed, string condition)
    {
        Assert.True(UserSearch.TryRead(typed, out var read, out var error, Dialect.Typed), error);
        Assert.Equal(condition, read);
    }

    [Theory]
    [InlineData("x == 1", "column 1: there is no field 'x'")]
    [InlineData("root AND usr.name like deploy", "column 10: there is no field 'usr.name'")]
    [InlineData("root AND event.outcome:failed", "column 24: ")]
    [InlineData("root AND", "column 9: a field name was expected instead of the end")]
    [InlineData("root \"x", "column 6: the quote is not closed")]
    [InlineData("user.name:", "column 11: a value was expected instead of the end")]
    [InlineData("(root", "column 6: ')' was expected instead of the end")]
    public void An_error_has_the_column_that_was_typed(string typed, string failure)
    {
        Assert.False(UserSearch.TryRead(typed, out _, out var error, Dialect.Typed));
        Assert.StartsWith(failure, error, StringComparison.Ordinal);
    }
}
