using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Massif.Architecture.Tests;

/// <summary>Finds the parameters and properties for a tenant that a caller can omit.</summary>
internal static class TenantDefaults
{
    // These are read from stored, signed or transmitted data, in which an absent tenant has a fixed meaning.
    private static readonly string[] Stored =
    [
        "AgentInvitation", "AgreedOutputs", "BatchHeader", "DomainNode", "DomainOperator", "EnrolledAgent", "EvidenceRecord",
        "FleetManifest", "FrontierTimer", "HistoryLoss", "InputOptions", "OutputItemHead", "Post", "Redaction", "RejectedKeeps",
        "SealedBatch", "SignedText", "SourceEntry",
    ];

    public static IEnumerable<string> Find(IEnumerable<Code> code) =>
        from file in code
        where file.Project is not ("" or "Reb.Protocol") // The protocols are below Domain, and a tenant is only a label to them.
        where file.Path.EndsWith(".cs", StringComparison.Ordinal) && file.Text.Contains("enant", StringComparison.Ordinal)
        from node in CSharpSyntaxTree.ParseText(file.Text).GetRoot().DescendantNodes()
        where IsOptional(node)
        let type = node.FirstAncestorOrSelf<TypeDeclarationSyntax>()?.Identifier.Text
        where node.Parent?.Parent is MethodDeclarationSyntax || !Stored.Contains(type)
        select $"{file.Project}/{type}";

    private static bool IsOptional(SyntaxNode node) => node switch
    {
        ParameterSyntax parameter => IsTenant(parameter.Identifier) && parameter.Default is not null,
        PropertyDeclarationSyntax property => IsTenant(property.Identifier)
            && !property.Modifiers.Any(SyntaxKind.RequiredKeyword)
            && property.AccessorList is { } list
            && list.Accessors.Any(one => one.Keyword.Text != "get" && !one.Modifiers.Any(SyntaxKind.PrivateKeyword)),
        _ => false,
    };

    private static bool IsTenant(SyntaxToken name) => name.Text.ToUpperInvariant() is "TENANT" or "TENANTNAME" or "TENANTNUMBER";
}
