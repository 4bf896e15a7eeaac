using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Core.Tests;

public sealed class OperatorCertificatesTests : IDisposable
{
    /// <summary>Half a day off: certificates end at whole seconds, and a day more or less must not hang on one.</summary>
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow.AddHours(12));
    private readonly ApiDomain _domain = new();
    private readonly List<string> _warnings = [];

    public void Dispose() => _domain.Dispose();

    [Fact]
    public void An_operator_whose_certificate_ends_soon_is_named_in_the_log_once_a_day()
    {
        var seen = new Api.OperatorCertificates(_time, _warnings.Add);
        var certificate = _domain.Certificate("operator", "ada", days: 40);
        seen.Saw("ada", certificate);
        Assert.Empty(_warnings);
        Assert.Equal(["ada 38"], Days(seen));

        _time.Advance(TimeSpan.FromDays(10));
        for (var connection = 0; connection < 3; connection++) seen.Saw("ada", certificate);
        Assert.StartsWith("the certificate of operator \"ada\" expires on ", Assert.Single(_warnings), StringComparison.Ordinal);
        _time.Advance(TimeSpan.FromDays(1));
        seen.Saw("ada", certificate);
        Assert.Equal(2, _warnings.Count);
        Assert.Equal(["ada 27"], Days(seen));
    }

    [Fact]
    public void A_renewed_certificate_ends_the_warnings()
    {
        var seen = new Api.OperatorCertificates(_time, _warnings.Add);
        seen.Saw("ada", _domain.Certificate("operator", "ada", days: 5));
        seen.Saw("ada", _domain.Certificate("operator", "ada", days: 100));
        _time.Advance(TimeSpan.FromDays(1));
        seen.Saw("ada", _domain.Certificate("operator", "ada", days: 100));
        Assert.Single(_warnings);
        Assert.Equal(["ada 97"], Days(seen));
    }

    [Fact]
    public void A_removed_operator_leaves_the_metric()
    {
        var seen = new Api.OperatorCertificates(_time, _warnings.Add);
        foreach (var id in (string[])["ada", "bob"]) seen.Saw(id, _domain.Certificate("operator", id, days: 5));
        seen.KeepOnly(["bob", "eve"]);
        Assert.Equal(["bob 3"], Days(seen));
    }

    [Fact]
    public void Any_number_of_names_takes_no_more_memory_than_64()
    {
        var seen = new Api.OperatorCertificates(_time, _warnings.Add);
        var certificate = _domain.Certificate("operator", "ada", days: 5);
        for (var i = 0; i < 1_000; i++) seen.Saw($"thief{i}", certificate);
        Assert.Equal((64, 64), (Days(seen).Length, _warnings.Count));
    }

    private static string[] Days(Api.OperatorCertificates seen) =>
        [.. seen.ToMetric().Samples.Select(sample => $"{sample.Labels[0].Value} {sample.Value}")];
}
