using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Massif.Architecture.Tests;

/// <summary>A C# or Razor file, with its path from the root of the repository.</summary>
internal sealed record Code(string Path, string Text)
{
    public string[] Parts { get; } = Path.Split('/');

    public string Folder => string.Join('/', Parts[..^1]);

    /// <summary>Gets the project; empty outside src.</summary>
    public string Project => Parts[0] == "src" ? Parts[1] : "";

    /// <summary>Gets its name in the exception list, which stays the same when it moves within its project.</summary>
    public string Key => $"{Project}/{Parts[^1]}";

    public bool IsIn(params string[] folders) => Parts.Intersect(folders).Any();
}

/// <summary>A rule, with what to do instead, and a function that returns a name for each violation.</summary>
internal sealed record LayoutRule(string Name, string Advice, Func<IReadOnlyList<Code>, IEnumerable<string>> Find);

internal static class LayoutRules
{
    private const string Compare = @"(?:[=!]=|(?<!=)[<>]=?|\bis(?: not)?)";
    private const string Quorum = @"\b(?:[fF]aults|_?[oO]neCorrect|_?quorum)\b";

    private static readonly string[] Layers = ["Contracts", "Replicated", "Mis.Core", "Client", "Admin", "Cli", "WebConsole"];
    private static readonly string[] Clients = ["Client", "Admin", "Backup", "Cli", "WebConsole", "Warden", "Mis.Core"];
    private static readonly string[] Synonyms =
        ["AssetLists", "Dashboards", "Domains", "EdgeCommands", "Handlers", "Outputs", "People", "Response"];

    private static readonly Regex Dialect = new("[Tt]rouble|[Mm]istake|^deed|Deed|[Vv]isitor|[Pp]atience|[Oo]bstacle");

    // A pause without an end is no sleep: an infinite delay, or a shell's sleep of 1,000 seconds or more, which outlasts any test.
    private static readonly Regex Sleep = new(
        @"Thread\.Sleep|Task\.Delay\((?!Timeout\.Infinite)|Spin(?:Until|Once)|PeriodicTimer|WaitForTimeout|ExpectNoMsg"
            + @"|\bsleep (?:\d{1,3}\b|[.${])",
        RegexOptions.Compiled);

    // Released fields of the API and the log, and the visitor pattern.
    private static readonly string[] NotDialect =
    [
        "Trouble", "trouble", "AgreementTrouble", "ArchiveTrouble", "DiskTrouble", "OrderTrouble", "StoreTrouble", "StreamTroubles",
        "EdgeTroubles", "EdgeTroubleReport", "IVisitor", "RecordVisitor",
    ];

    public static IReadOnlyList<LayoutRule> All { get; } =
    [
        new(
            "folder-size",
            "A folder has at most 25 source files. Sort them by feature.",
            code => code.CountBy(file => file.Folder).Where(folder => folder.Value > 25).Select(folder => folder.Key)),
        new(
            "type-size",
            "A type has at most 700 lines with its partial files. Extract a type for one of its jobs.",
            code => LongTypes(code).Except(["Reb.Protocol/TotalOrder", "Reb.Protocol/ReliableBroadcast"])),
        Ban(
            "level-comparison",
            "Use domain.Has(Feature.X) or Feature.X.IsAt(level), or move the code to a Level1 or Level2 folder.",
            $@"{Compare} *(?:\w+\.)?FeatureLevels\.Level\d|FeatureLevels\.Level\d *{Compare}|[fF]eatureLevel(?::| *{Compare})[ <>=]*\d",
            file => !file.IsIn("Features.cs", "Level1", "Level2")),
        new(
            "old-default-level",
            "Default to FeatureLevels.Newest. Only a test of replay, migration or upgrade names an old level, in its own body.",
            OldDefaults.Find),
        new("tenant-default", "A caller must name the tenant. Make it positional without a default, or required.", TenantDefaults.Find),
        Ban("upgrade-text", "Use Feature.X.UpgradeMessage() or Features.UpgradeCommand.", "massif domain upgrade", _ => true),
        Ban(
            "api-json-in-state",
            "The API's JSON may change and depends on the runtime. Use stored records and the canonical encoder.",
            @"\bApiJson\b",
            file => file.Project == "Replicated" && !file.IsIn("Level2")),
        new("empty-step", "BeginCut, Apply and EndCut do nothing by default. Delete the method.", EmptySteps),
        Ban(
            "hand-made-vote",
            "Count responses with Votes (src/Client/Voting).",
            $@"\.(?:ElementAt\w*|Skip)\([^;)]*{Quorum}|\[\^?(?:\w+\.)*{Quorum}[ -1]*\]"
                + $@"|(?:\.GroupBy\(|\.CountBy\(|\bgroup .* by )[^;]*(?:Count\(\)|Value) *[<>]=?[ \w.?(*]*{Quorum}",
            file => Clients.Contains(file.Project) && !file.IsIn("Voting")),
        Ban(
            "printing-in-admin",
            "An operation returns a result, which the CLI and the console render.",
            @"\bExitCodes\b|\bConsole\.(?:Write|Out|Error)|\bTextWriter\b|\b(?:Output|Error)\.Write",
            file => file.Project == "Admin"),
        new(
            "dialect",
            "Use the field's term: error, timeout, verb, user or blocker.",
            code => Nodes<MemberDeclarationSyntax>(code, "rouble", "istake", "Deed", "Visitor", "atience", "bstacle")
                .Where(member => member.Node.Parent is CompilationUnitSyntax)
                .SelectMany(member => member.Node.DescendantTokens().Where(token => token.IsKind(SyntaxKind.IdentifierToken)))
                .Select(token => token.Text).Distinct().Where(name => Dialect.IsMatch(name)).Except(NotDialect)),
        new(
            "browser-read",
            "A page changes at any time. Use Expect(...), WaitForAsync, or PageActions in tests/Harness.Browser, which all retry.",
            BrowserReads.Find),
        new("feature-folder", "A feature's folder has the same name in each layer; see docs/internals/architecture.md.", OddFolders),
        new("sleep", "Wait for an event with Wait, or set a manual clock. A fake that is slow on purpose uses RealTime.", Sleeps),
    ];

    private static LayoutRule Ban(string name, string advice, string pattern, Func<Code, bool> applies)
    {
        var banned = new Regex(pattern, RegexOptions.Compiled);
        return new(name, advice, code => code.Where(file => file.Project != "" && applies(file))
            .SelectMany(file => banned.Matches(file.Text).Select(_ => file.Key)));
    }

    private static IEnumerable<(Code File, T Node)> Nodes<T>(IEnumerable<Code> code, params string[] words) =>
        from file in code
        where file.Project != "" && file.Path.EndsWith(".cs", StringComparison.Ordinal) && words.Any(file.Text.Contains)
        let root = CSharpSyntaxTree.ParseText(file.Text).GetRoot()
        from node in root.DescendantNodes(node => node is not MethodDeclarationSyntax).OfType<T>()
        select (file, node);

    private static IEnumerable<string> Sleeps(IEnumerable<Code> code) =>
        from file in code
        where file.Parts[0] == "tests" && file.Folder != "tests/Architecture.Tests/Layout" // The rule and its examples.
        where file.Path is not ("tests/Harness/Wait.cs" or "tests/Harness/RealTime.cs")
        from match in Sleep.Matches(file.Text)
        select $"{file.Parts[1]}/{file.Parts[^1]}";

    // A type in one file is short, because the file is.
    private static IEnumerable<string> LongTypes(IEnumerable<Code> code) =>
        from type in Nodes<TypeDeclarationSyntax>(code, "partial")
        where type.Node.Parent is BaseNamespaceDeclarationSyntax
        let space = ((BaseNamespaceDeclarationSyntax)type.Node.Parent!).Name.ToString()
        group type.Node.ToString().Split('\n').Length by (space, Name: $"{type.File.Project}/{type.Node.Identifier.Text}") into parts
        where parts.Sum() > 700
        select parts.Key.Name;

    // The defaults themselves are in an interface, or virtual.
    private static IEnumerable<string> EmptySteps(IEnumerable<Code> code) =>
        from method in Nodes<MethodDeclarationSyntax>(code, "BeginCut(", "void Apply(", "EndCut(")
        where method.Node is { Identifier.Text: "BeginCut" or "Apply" or "EndCut", Body.Statements: [], Parent: ClassDeclarationSyntax }
        where method.Node.ParameterList.Parameters.All(parameter => parameter.Type?.ToString() != "DecisionContext") // A handler's Apply.
        where !method.Node.Modifiers.Any(modifier => modifier.Text == "virtual")
        select method.File.Key;

    /// <summary>Returns the folders that have a synonym of a feature's name, or the singular of a name in another layer.</summary>
    private static IEnumerable<string> OddFolders(IEnumerable<Code> code)
    {
        var folders = code.Where(file => Layers.Contains(file.Project))
            .SelectMany(file => file.Parts[2..^1].Except(["Pages"]).Take(1).Select(name => (file.Project, Name: name))).Distinct().ToList();
        return from one in folders
               where Synonyms.Contains(one.Name)
                   || folders.Exists(other => other.Project != one.Project && other.Name == PluralOf(one.Name))
               select $"{one.Project}/{one.Name}";

        static string PluralOf(string name) => name.EndsWith('y') ? name[..^1] + "ies" : name + "s";
    }
}
