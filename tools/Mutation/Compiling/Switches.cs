using System.Text;
using Massif.Mutation.Workers;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Massif.Mutation.Compiling;

/// <summary>A mutant's version of the body of a method, constructor, operator or accessor.</summary>
/// <param name="Switch">The number that turns the mutant on.</param>
/// <param name="Original">The body in the unpatched file.</param>
/// <param name="Mutated">The body in the patched file.</param>
internal sealed record Variant(int Switch, SyntaxNode Original, SyntaxNode Mutated);

/// <summary>Puts many mutants into one file. A changed body becomes <c>if (switch == N) mutated else original</c>.</summary>
internal static class Switches
{
    /// <summary>The source of the class that holds the number of the mutant that is on.</summary>
    public const string Declaration =
        $"internal static class {Request.SwitchClass} {{ public static int {Request.SwitchField}; }}";

    /// <summary>Returns the bodies that a patch changes, or null if it also changes something else, such as a constant.</summary>
    public static List<Variant>? FindVariants(int number, SyntaxTree original, SyntaxTree patched)
    {
        if (patched.GetDiagnostics().Any(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error)) return null;

        var before = FindBodies(original);
        var after = FindBodies(patched);
        if (ReplaceBodies(original, before, _ => "{}") != ReplaceBodies(patched, after, _ => "{}")) return null;

        return [.. before.Zip(after, (old, mutated) => new Variant(number, old, mutated))
            .Where(variant => variant.Original.ToString() != variant.Mutated.ToString())];
    }

    /// <summary>Returns the text of a file with all its variants.</summary>
    public static string Write(SyntaxTree original, IEnumerable<Variant> variants)
    {
        var byBody = variants.ToLookup(variant => variant.Original);
        var bodies = byBody.Select(group => group.Key).OrderBy(body => body.SpanStart);
        return ReplaceBodies(original, bodies, body => WriteBody(body, byBody[body]));
    }

    /// <summary>Returns whether an error of the compiler lies in the code of a variant's mutant.</summary>
    public static bool IsIn(Diagnostic error, Variant variant) =>
        error.Location.GetMappedLineSpan().Path == Label(variant.Switch);

    private static string Label(int number) => $"mutant {number}";

    private static string WriteBody(SyntaxNode original, IEnumerable<Variant> variants)
    {
        var branches = variants.Select(variant => $"""

            #line 1 "{Label(variant.Switch)}"
            if (global::{Request.SwitchClass}.{Request.SwitchField} == {variant.Switch}) {AsBlock(variant.Mutated)}
            #line default
            else
            """);
        var block = $"{{ {string.Concat(branches)} {AsBlock(original)} }}";
        return original.Parent is BasePropertyDeclarationSyntax ? $"{{ get {block} }}" : block;
    }

    private static string AsBlock(SyntaxNode body)
    {
        if (body is not ArrowExpressionClauseSyntax { Expression: var expression }) return body.ToString();
        var isReturned = expression is not ThrowExpressionSyntax && ReturnsValue(body.Parent!);
        return isReturned ? $"{{ return {expression}; }}" : $"{{ {expression}; }}";
    }

    private static bool ReturnsValue(SyntaxNode member) => member switch
    {
        MethodDeclarationSyntax method when method.Modifiers.Any(SyntaxKind.AsyncKeyword) =>
            method.ReturnType is GenericNameSyntax,
        MethodDeclarationSyntax method => method.ReturnType.ToString() != "void",
        AccessorDeclarationSyntax accessor => accessor.IsKind(SyntaxKind.GetAccessorDeclaration),
        _ => member is not (ConstructorDeclarationSyntax or DestructorDeclarationSyntax),
    };

    private static List<SyntaxNode> FindBodies(SyntaxTree tree) =>
        [.. tree.GetRoot().DescendantNodes(node => !IsBody(node)).Where(IsBody)];

    private static bool IsBody(SyntaxNode node) =>
        node is BlockSyntax or ArrowExpressionClauseSyntax
        && node.Parent is BaseMethodDeclarationSyntax or BasePropertyDeclarationSyntax or AccessorDeclarationSyntax;

    private static string ReplaceBodies(SyntaxTree tree, IEnumerable<SyntaxNode> bodies, Func<SyntaxNode, string> replacement)
    {
        var source = tree.ToString();
        var text = new StringBuilder();
        var copied = 0;
        foreach (var body in bodies)
        {
            text.Append(source, copied, body.SpanStart - copied).Append(replacement(body));

            // The semicolon after an expression body belongs to the member.
            copied = body is BlockSyntax ? body.Span.End : body.Parent!.Span.End;
        }

        return text.Append(source, copied, source.Length - copied).ToString();
    }
}
