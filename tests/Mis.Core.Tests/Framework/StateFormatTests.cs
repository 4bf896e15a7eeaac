using System.Text;
using Massif.Contracts;
using Massif.Replicated.Framework;

namespace Massif.Mis.Core.Tests.Framework;

public sealed class StateFormatTests
{
    private static readonly StateJson Json = new StateFormat()
        .With<Sample>("names text time day bytes cause -shown").With<Day>("work_day holiday").Canonical;

    private enum Day
    {
        WorkDay,
        Holiday,
    }

    [Fact]
    public void The_encoding_has_the_declared_order_and_needs_no_Unicode_table()
    {
        // U+0378 is unassigned, and the runtime's encoders escape it, as they do U+2028 and emoji.
        var sample = new Sample("\"\\\n\t\u007f<+é\u0378\u2028😀\ud83d", ["a"], DateTimeOffset.UnixEpoch.AddTicks(10), Day.WorkDay, [251])
        {
            Cause = Change.Of("x", ("b", 1), ("a", "é")),
            Shown = "not stored",
        };

        var bytes = Json.ToBytes(sample);

        Assert.Equal(
            "{\"names\":[\"a\"],\"text\":\"\\\"\\\\\\n\\u0009\u007f<+é\u0378\u2028😀\ufffd\",\"time\":\"1970-01-01T00:00:00.000001+00:00\","
            + "\"day\":\"work_day\",\"bytes\":\"+w==\",\"cause\":{\"code\":\"x\",\"args\":{\"b\":\"1\",\"a\":\"é\"}}}",
            Encoding.UTF8.GetString(bytes));
        Assert.Equal(bytes, Json.ToBytes(Json.Read<Sample>(bytes)));
    }

    [Theory]
    [InlineData("\"names\":[],", "")]
    [InlineData("[]", "[null]")]
    [InlineData("\"text\":\"\"", "\"text\":\"\",\"text\":\"\"")]
    [InlineData("\"text\":\"\"", "\"text\":\"\",\"other\":1")]
    [InlineData("\"text\":\"\"", "\"text\":\"\\ud83d\"")]
    [InlineData("\"holiday\"", "1")]
    public void Reading_is_strict(string part, string replacement)
    {
        var valid = Encoding.UTF8.GetString(Json.ToBytes(new Sample("", [], default, Day.Holiday, [])));
        Json.Read<Sample>(Encoding.UTF8.GetBytes(valid));

        var invalid = Encoding.UTF8.GetBytes(valid.Replace(part, replacement, StringComparison.Ordinal));

        Assert.Throws<FormatException>(() => Json.Read<Sample>(invalid));
    }

    [Theory]
    [InlineData("names text time day bytes cause", "work_day holiday")]
    [InlineData("names text time day bytes cause shown gone", "work_day holiday")]
    [InlineData("names text time day bytes cause shown", "work_day")]
    public void A_declaration_must_match_its_type(string sample, string day)
    {
        var json = new StateFormat().With<Sample>(sample).With<Day>(day).Canonical;

        Assert.Throws<InvalidOperationException>(() => json.ToBytes(new Sample("", [], default, Day.Holiday, [])));
    }

    [Fact]
    public void Values_without_one_encoding_are_rejected()
    {
        Assert.Throws<InvalidOperationException>(() => Json.ToBytes(0.1));
        Assert.Throws<InvalidOperationException>(() => Json.ToBytes(new Dictionary<string, int>()));
        Assert.Throws<InvalidOperationException>(() => Json.ToBytes(System.Collections.Immutable.ImmutableDictionary<string, int>.Empty));
        Assert.Throws<InvalidOperationException>(() => Json.ToBytes(System.Collections.Immutable.ImmutableHashSet<string>.Empty));
    }

    private sealed record Sample(string Text, IReadOnlyList<string> Names, DateTimeOffset Time, Day Day, byte[] Bytes)
    {
        public Change? Cause { get; init; }

        public string? Shown { get; init; }

        public int Length => Text.Length;
    }
}
