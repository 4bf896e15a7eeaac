using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Massif.Architecture.Tests;

/// <summary>.NET's engines have no known bound for an arbitrary expression, so they get only text that is written in the source.</summary>
public sealed partial class PatternTests
{
    // The first only has .NET parse an expression. The second gives it single characters and classes, as release 0.3.0 did.
    // The third compares the two engines on a fixed list.
    private static readonly string[] Exempt = ["DotNetSyntax.cs", "ExpressionCost.cs", "PatternBenchmark.cs"];

    private static readonly MetadataReference[] Runtime =
    [
        .. Directory.GetFiles(Path.GetDirectoryName(typeof(Regex).Assembly.Location)!, "System.*.dll")
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    [Fact]
    public void Only_Pattern_compiles_text_that_is_not_constant()
    {
        var files = Repository.Sources().Select(source => source.Path).Where(path => !Exempt.Contains(Path.GetFileName(path)))
            .Select(path => (Path: path, Text: File.ReadAllText(path)));
        var found = Violations(files.Where(file => file.Text.Contains("Regex", StringComparison.Ordinal)));
        Assert.True(found.Count == 0, string.Join('\n', ["Compile a user's expression with Pattern.Compile:", .. found]));
    }

    /// <summary>Pages cannot be analyzed here, so they must leave regular expressions to a class.</summary>
    [Fact]
    public void Pages_build_no_regular_expression() => Assert.DoesNotContain(
        Directory.GetFiles(Path.Combine(Repository.Root, "src"), "*.razor", SearchOption.AllDirectories),
        path => UseOfRegex().IsMatch(File.ReadAllText(path)));

    [Theory]
    [InlineData("object M(string text) => new Regex(text);", false)]
    [InlineData("Regex M(string text) => new(text, RegexOptions.NonBacktracking);", false)]
    [InlineData("bool M(string text) => Regex.IsMatch(\"a\", $\"^{text}\");", false)]
    [InlineData("bool M(string text) => Regex.IsMatch(pattern: \"^\" + text, input: \"a\");", false)]
    [InlineData("Regex M() => new(Other.Unknown);", false)]
    [InlineData("bool M(string text) => Regex.IsMatch(text, \"a\");", true)]
    [InlineData("Regex M(string text) => new($\"^{Regex.Escape(text)}\");", true)]
    [InlineData("Regex M([System.Diagnostics.CodeAnalysis.ConstantExpected] string text) => new($\"^{text}\");", true)]
    public void The_check_tells_them_apart(string member, bool isAllowed) =>
        Assert.Equal(isAllowed, Violations([("A.cs", $"using System.Text.RegularExpressions; class A {{ {member} }}")]).Count == 0);

    private static List<string> Violations(IEnumerable<(string Path, string Text)> files)
    {
        List<SyntaxTree> trees = [.. files.Select(file => CSharpSyntaxTree.ParseText(file.Text, path: file.Path))];
        var usings = CSharpSyntaxTree.ParseText("global using System; global using System.IO; global using System.Linq;");
        var compilation = CSharpCompilation.Create("sources", [.. trees, usings], Runtime);
        return
        [
            .. from tree in trees
               let model = compilation.GetSemanticModel(tree)
               from call in tree.GetRoot().DescendantNodes().OfType<ExpressionSyntax>()
               where PatternOf(call, model) is { } pattern && !IsConstant(pattern, model)
               select $"{tree.FilePath}:{call.GetLocation().GetLineSpan().StartLinePosition.Line + 1}",
        ];
    }

    /// <summary>Returns the expression that a call gives to .NET. With unknown types, an overload may be only a candidate.</summary>
    private static ExpressionSyntax? PatternOf(ExpressionSyntax call, SemanticModel model)
    {
        var arguments = call switch
        {
            BaseObjectCreationExpressionSyntax creation => creation.ArgumentList,
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member } invocation
                when member.Expression.ToString().EndsWith("Regex", StringComparison.Ordinal) => invocation.ArgumentList,
            _ => null,
        };
        if (arguments is not { Arguments.Count: > 0 }) return null;
        var info = model.GetSymbolInfo(call);
        var parameter = info.CandidateSymbols.Prepend(info.Symbol).OfType<IMethodSymbol>()
            .Where(method => method.ContainingType.Name == nameof(Regex))
            .SelectMany(method => method.Parameters).FirstOrDefault(one => one.Name == "pattern");
        if (parameter is null) return null;
        var named = arguments.Arguments.FirstOrDefault(argument => argument.NameColon?.Name.ToString() == parameter.Name);
        return (named ?? arguments.Arguments.ElementAtOrDefault(parameter.Ordinal))?.Expression;
    }

    // An escaped text is a literal, and the analyzers check that callers pass a constant where one is expected.
    private static bool IsConstant(ExpressionSyntax text, SemanticModel model) => model.GetConstantValue(text).HasValue || text switch
    {
        InterpolatedStringExpressionSyntax parts =>
            parts.Contents.OfType<InterpolationSyntax>().All(part => IsConstant(part.Expression, model)),
        BinaryExpressionSyntax sum => IsConstant(sum.Left, model) && IsConstant(sum.Right, model),
        InvocationExpressionSyntax call => call.Expression.ToString() == "Regex.Escape",
        _ => model.GetOperation(text) is IParameterReferenceOperation reference
            && reference.Parameter.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == "ConstantExpectedAttribute"),
    };

    [GeneratedRegex(@"\bRegex\b")]
    private static partial Regex UseOfRegex();
}
