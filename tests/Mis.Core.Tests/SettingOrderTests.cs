using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests;

/// <summary>What cores know of the settings of edges.</summary>
public sealed class SettingOrderTests : IDisposable
{
    private static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_700_000_000);

    private readonly ApiDomain _test = new();

    [Theory]
    [InlineData("verbosity", "warning", null)]
    [InlineData("verbosity", "warn", "verbosity cannot be \"warn\"")]
    [InlineData("rate", "500", null)]
    [InlineData("rate", "-1", "rate cannot be \"-1\"")]
    [InlineData("filter", "process.name == CRON", null)]
    [InlineData("filter", "process.name ==", "filter: column ")]
    [InlineData("parser", "of-this-edge-only", null)]
    [InlineData("volume", "11", "edges have no setting volume")]
    public void A_value_that_no_edge_can_use_is_refused_at_once(string setting, string value, string? reason)
    {
        var book = new TestState(_test.Domain).State.Commands;
        var request = new CommandRequest(CommandVerb.Set) { Setting = setting, Value = value };
        var decision = new SignedText(DecisionKind.Commands, 1, "console1/ann", Now, request.ToString(), default);
        var refusal = book.Validate(request, decision);
        if (reason is null) Assert.Null(refusal);
        else Assert.StartsWith(reason, refusal, StringComparison.Ordinal);
    }

    public void Dispose() => _test.Dispose();
}
