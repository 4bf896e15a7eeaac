using System.Diagnostics.CodeAnalysis;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class PredicateTests
{
    [Theory]
    [InlineData("event.outcome == failure", true)]
    [InlineData("event.outcome == 'failure'", true)]
    [InlineData("event.outcome == success", false)]
    [InlineData("event.outcome != success", true)]
    [InlineData("event.outcome in (success, failure)", true)]
    [InlineData("event.outcome in (success, unknown)", false)]
    [InlineData("not event.outcome in (success, unknown)", true)]
    [InlineData("user.name == root", true)]
    [InlineData("user.name == Root", false)]
    [InlineData("user.name starts_with ro", true)]
    [InlineData("user.name starts_with oot", false)]
    [InlineData("user.name contains oo", true)]
    [InlineData("user.name contains \"\"", true)]
    [InlineData("exists user.name", true)]
    [InlineData("exists destination.ip", false)]
    [InlineData("destination.ip == 10.0.0.1", false)]
    [InlineData("destination.ip != 10.0.0.1", true)]
    [InlineData("host.name contains \"\"", false)]
    [InlineData("source.ip == 192.0.2.1", true)]
    [InlineData("source.ip == ::ffff:192.0.2.1", true)]
    [InlineData("source.ip in (10.0.0.1, '192.0.2.1')", true)]
    [InlineData("log.syslog.severity.code == 5", true)]
    [InlineData("log.syslog.severity.code <= 5", true)]
    [InlineData("log.syslog.severity.code < 5", false)]
    [InlineData("log.syslog.severity.code > 4", true)]
    [InlineData("log.syslog.severity.code >= 6", false)]
    [InlineData("log.syslog.severity.code in (1, 5)", true)]
    [InlineData("log.level == notice", true)]
    [InlineData("source.port < 0", false)]
    [InlineData("massif.count == 1", true)]
    [InlineData("tags has same_attempt", false)]
    [InlineData("tags has replayed", true)]
    [InlineData("tags has dmz or tags has kvm or tags has 'replayd'", false)]
    [InlineData("user.name == x and user.name == y or user.name == root", true)]
    [InlineData("user.name == x and (user.name == y or user.name == root)", false)]
    [InlineData("not user.name == x and user.name == root", true)]
    [InlineData("not (user.name == x or user.name == root)", false)]
    [InlineData("user.name == 'and'", false)]
    [InlineData("user.name == 'ro\\ot'", true)]
    [InlineData("user.name ends_with ot", true)]
    [InlineData("user.name ends_with ro", false)]
    [InlineData("user.name like ROOT", true)]
    [InlineData("user.name like roo", false)]
    [InlineData("user.name like 'R*T'", true)]
    [InlineData("user.name like ('x*', 'y*', '*z', 'a', 'b', '*OO*')", true)]
    [InlineData("user.name like ('x*', 'y*', '*z', 'a', 'b', '*oro*')", false)]
    [InlineData("source.ip like '192.0.*'", true)]
    [InlineData("event.created like '????-??-??T??:??:??.*Z'", true)]
    [InlineData("event.created like '????-??-??'", false)]
    [InlineData("log.syslog.severity.code like 5", true)]
    [InlineData("event.outcome like 'FAIL*'", true)]
    [InlineData("user.name matches '^r.{2}t$'", true)]
    [InlineData("user.name matches ROOT", false)]
    [InlineData("user.name same_as user.name", true)]
    [InlineData("user.name same_as host.name", false)]
    [InlineData("source.ip == 192.0.2.0/24", true)]
    [InlineData("source.ip in (10.0.0.0/8, 192.0.2.2)", false)]
    [InlineData("source.ip == 0.0.0.0/0", true)]
    [InlineData("source.ip == ::/0", true)]
    [InlineData("exists labels.door", false)]
    [InlineData("labels.door == front", false)]
    public void Conditions_hold_or_not(string text, bool expected)
    {
        Assert.True(TryParse(text, out var condition, out var error), error?.Message);
        var payload = TestBatches.Of(new TestEvent(1) { ReplayedAt = 2 });
        Assert.True(BatchReader.TryOpen(payload, out var batch, out _));
        Assert.Equal(expected, condition.Holds(batch[0]));
        Assert.True(condition.OfHeader().Holds(batch[0]) || !expected, "the header excludes an event that the condition matches");
        Assert.Equal(expected, condition.OfHeader().Holds(batch[0]) && condition.BeyondHeader()?.Holds(batch[0]) != false);
    }

    [Theory]
    [InlineData("event.outcome == success", false)]
    [InlineData("event.outcome == success and user.name == root", false)]
    [InlineData("user.name == root and not tags has replayed", false)]
    [InlineData("user.name == root and (event.outcome == success or event.action == loss)", false)]
    [InlineData("event.outcome == success or user.name == nobody", true)]
    [InlineData("not user.name == root", true)]
    public void The_header_alone_excludes_most_events(string text, bool expected)
    {
        Assert.True(TryParse(text, out var condition, out _));
        Assert.True(BatchReader.TryOpen(TestBatches.Of(new TestEvent(1) { ReplayedAt = 2 }), out var batch, out _));
        Assert.Equal(expected, condition.OfHeader().Holds(batch[0]));
    }

    [Theory]
    [InlineData("", 1, "a field name was expected instead of the end")]
    [InlineData("user.nam == root", 1, "there is no field 'user.nam'")]
    [InlineData("user.name = root", 11, "equality is written ==")]
    [InlineData("user.name root", 11, "'root' is not a comparison")]
    [InlineData("user.name ==", 13, "a value was expected instead of the end")]
    [InlineData("user.name == root user.name", 19, "'and', 'or' or the end was expected")]
    [InlineData("user.name == root and", 22, "a field name was expected")]
    [InlineData("(user.name == root", 19, "')' was expected")]
    [InlineData("user.name == 'root", 14, "the quote is not closed")]
    [InlineData("user.name in root", 14, "'(' and a list of values")]
    [InlineData("user.name in (root bob)", 20, "',' or ')'")]
    [InlineData("user.name < 5", 11, "'<' works only with numbers")]
    [InlineData("source.port starts_with 5", 13, "'starts_with' works only with text fields")]
    [InlineData("source.port == ssh", 16, "'ssh' is not a number")]
    [InlineData("source.ip == nowhere", 14, "'nowhere' is not an IP address")]
    [InlineData("event.outcome == failed", 18, "allowed are success, failure, unknown")]
    [InlineData("tags == same_attempt", 9, "write 'tags has same_attempt'")]
    [InlineData("tags has same", 10, "there is no flag 'same'")]
    [InlineData("tags has same_atempt", 10, "Did you mean same_attempt?")]
    [InlineData("tags has anonymized", 10, "Did you mean anonymised?")]
    [InlineData("tags has ltae", 10, "Did you mean late?")]
    [InlineData("tags has Replayed", 10, "there is no flag 'Replayed'")]
    [InlineData("user.name has root", 11, "'has' works only with sets")]
    [InlineData("event.created == 5", 18, "cannot be compared")]
    [InlineData("user.name == root & 1", 19, "'&' is not allowed here")]
    [InlineData("source.ip == 10.0.0.0/33", 14, "'10.0.0.0/33' is not a network")]
    [InlineData("user.name matches '(?=root)'", 19, "could take very long")]
    [InlineData("user.name matches '('", 19, "is not a regular expression")]
    [InlineData("tags like x", 6, "is a set: write 'tags has WORD'")]
    [InlineData("labels. == x", 1, "there is no field 'labels.'")]
    public void Errors_are_told_with_their_column(string text, int column, string message)
    {
        Assert.False(TryParse(text, out _, out var error));
        Assert.Equal(column, error.Column);
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    /// <summary>Each one searches the text of each event, and one condition of a megabyte would stop a replica.</summary>
    [Fact]
    public void A_condition_searches_in_texts_only_so_often()
    {
        static string With(int count) => string.Join(" or ", Enumerable.Repeat("message contains x", count));
        Assert.True(TryParse(With(64), out _, out _));
        Assert.False(TryParse(With(65), out _, out var error));
        Assert.Contains("'contains', 'like' and 'matches' can have 64 values", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void No_text_exhausts_the_stack()
    {
        Assert.False(TryParse(new string('(', 100_000), out _, out var error));
        Assert.Equal(51, error.Column);
        var deep = new StringBuilder().Insert(0, "not ", 100_000).Append("exists user.name").ToString();
        Assert.False(TryParse(deep, out _, out _));
    }

    [Fact]
    public void All_errors_of_all_rules_are_told_at_once()
    {
        var bad = TestBatches.Rule() with
        {
            Id = "A b",
            Title = "",
            Threshold = 0,
            WindowSeconds = 0,
            CloseSeconds = -1,
            Key = ["nothing", "tags"],
            Where = "user.nmae == 1",
        };
        Assert.False(RuleSet.TryCreate([TestBatches.Rule(), bad, TestBatches.Rule()], out _, out var errors));
        Assert.Equal(
            ["1 id", "1 title", "1 threshold", "1 window_seconds", "1 close_seconds", "1 key", "1 key", "1 where", "2 id"],
            errors.Select(error => $"{error.Rule} {error.Property}"));
    }

    private static bool TryParse(string text, [NotNullWhen(true)] out Condition? condition, [NotNullWhen(false)] out PredicateError? error)
    {
        (condition, error) = ConditionReader.ReadRule(text, FieldTests.Maker);
        return condition is not null;
    }
}
