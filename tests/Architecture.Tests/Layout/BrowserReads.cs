using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>
/// Finds the calls of Playwright that return what a page has at one moment. Only the harness may use them, to retry.
/// </summary>
internal static partial class BrowserReads
{
    private const string Harness = "Harness.Browser";

    /// <summary>Returns the name of a file for each such call, in all test projects that use Playwright.</summary>
    public static IEnumerable<string> Find(IReadOnlyList<Code> code) =>
        from file in code
        where file.Parts[0] == "tests" && file.Parts[1] is not (Harness or "Architecture.Tests")
        group file by file.Parts[1] into project
        where project.Any(one => UseOfBrowser().IsMatch(one.Text))
        from file in project
        from read in Read().Matches(file.Text)
        select $"{project.Key}/{file.Parts[^1]}";

    [GeneratedRegex(@"Microsoft\.Playwright|TestBrowser")]
    private static partial Regex UseOfBrowser();

    [GeneratedRegex(
        """
        \.(?: Count | All | AllInnerTexts | AllTextContents | InnerText | InnerHTML | TextContent | InputValue | GetAttribute
            | Is(?:Checked|Disabled|Editable|Enabled|Hidden|Visible) | Title | Content | BoundingBox | AriaSnapshot
            | Evaluate\w* | EvalOnSelector\w* | QuerySelector\w* | ElementHandles? )Async\b
        | [pP]age\.Url\b
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Read();
}
