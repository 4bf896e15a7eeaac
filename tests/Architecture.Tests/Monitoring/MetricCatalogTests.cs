using System.Text.RegularExpressions;
using Massif.Telemetry;

namespace Massif.Architecture.Tests.Monitoring;

/// <summary>The catalog matches the code that exports the metrics, and the reference matches the catalog.</summary>
public sealed partial class MetricCatalogTests
{
    private static readonly Dictionary<string, MetricDefinition> Catalog =
        MetricHelp.Groups.SelectMany(group => group.Metrics).ToDictionary(metric => metric.Name);

    // Only projects that run in a node export metrics. The others read them.
    private static readonly string[] Exporters =
    [
        "Telemetry", "Reb", "Hosting", "Ledger", "Mis.Core", "Replicated", "Outputs", "Broker", "Mis.Edge.Collectors",
        "Mis.Edge", "Mis.Edge.Agent", "Mis.Edge.Enforcement", "Mis.Edge.Inputs", "Mis.Edge.Processing", "Mis.Edge.Settings",
    ];

    private static readonly string Code = string.Concat(Repository.Sources()
        .Where(source => Exporters.Contains(source.Project.Name) && Path.GetFileName(source.Path) != "MetricHelp.cs")
        .Select(source => File.ReadAllText(source.Path)));

    [Fact]
    public void Every_metric_in_the_code_is_in_the_catalog() => Assert.Empty(Exported().Except(Catalog.Keys));

    [Fact]
    public void Every_metric_in_the_catalog_is_in_the_code() => Assert.Empty(Catalog.Keys.Except(Exported()));

    [Fact]
    public void Labels_in_the_code_are_those_of_the_catalog()
    {
        var uses = LabelsInName().Matches(Code).Concat(LabelAsArgument().Matches(Code)).ToList();
        Assert.NotEmpty(uses);
        Assert.All(uses, use => Assert.Equal(
            Catalog[use.Groups["name"].Value].Labels, use.Groups["label"].Captures.Select(label => label.Value)));
    }

    [Fact]
    public void The_reference_is_up_to_date()
    {
        var file = Path.Combine(Repository.Root, "docs", "reference", "metrics.md");
        if (Environment.GetEnvironmentVariable("MASSIF_REWRITE") == "1") File.WriteAllText(file, MetricsReference.Render());
        Assert.True(
            File.Exists(file) && File.ReadAllText(file) == MetricsReference.Render(),
            "docs/reference/metrics.md is out of date. Regenerate it with: MASSIF_REWRITE=1 ./massif test MetricCatalogTests");
    }

    private static IEnumerable<string> Exported() => NameLiteral().Matches(Code).Select(match => match.Groups[1].Value);

    [GeneratedRegex("""(?<!\\)"((?:massif|process|dotnet)_[a-z0-9_]+)["{]""")]
    private static partial Regex NameLiteral();

    // "massif_name{first=\"a\",second=\"b\"}", interpolated or not.
    [GeneratedRegex("""(?<name>massif_\w+)\{+(?:(?<label>\w+)=\\"[^"]*",?)+""")]
    private static partial Regex LabelsInName();

    [GeneratedRegex("""Metric\.By\(\s*"(?<label>\w+)",\s*"(?<name>\w+)",""")]
    private static partial Regex LabelAsArgument();
}
