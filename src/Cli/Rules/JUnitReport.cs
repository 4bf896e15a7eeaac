using System.Xml.Linq;
using Massif.Admin;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>Writes test results for a CI server.</summary>
internal static class JUnitReport
{
    /// <summary>Writes one test suite per rule with one test case per example, and a failed case for each other error.</summary>
    public static void Write(string path, List<(string File, ExampleResult Result)> results, IEnumerable<ConfigError> errors)
    {
        var cases = results.ConvertAll(one => new Case(one.Result.Rule, one.File, one.Result.Example.Line, one.Result.Difference));
        var failed = cases.Where(one => one.Failure is not null).Select(one => (one.File, one.Line)).ToHashSet();
        cases.AddRange(errors.Where(error => !failed.Contains((error.File, error.Line)))
            .Select(error => new Case(error.File, error.File, error.Line, error.Explain())));
        if (cases.Count == 0) cases.Add(new("files", "files", 0, null)); // Jenkins takes a report without results for a failure.
        var suites = cases.GroupBy(one => (one.File, one.Suite)).Select(suite => new XElement(
            "testsuite",
            new XAttribute("name", Output.Printable(suite.Key.Suite)),
            new XAttribute("tests", suite.Count()),
            new XAttribute("failures", suite.Count(one => one.Failure is not null)),
            suite.Select(ElementOf)));
        new XDocument(new XElement("testsuites", suites)).Save(path);
    }

    private static XElement ElementOf(Case one) => new(
        "testcase",
        new XAttribute("classname", Output.Printable(one.Suite)),
        new XAttribute("name", Output.Printable($"{one.File}:{one.Line}")),
        new XAttribute("file", Output.Printable(one.File)),
        new XAttribute("line", one.Line),
        one.Failure is { } cause
            ? new XElement("failure", new XAttribute("message", Output.Printable(cause)), Output.Printable(cause))
            : null);

    private sealed record Case(string Suite, string File, int Line, string? Failure);
}
