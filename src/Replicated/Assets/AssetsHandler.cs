using Massif.Analysis;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Decisions;

namespace Massif.Replicated;

/// <summary>Replaces the assets. As with rules, the last line of the decision has the hash of the text that it replaces.</summary>
/// <param name="assets">The state.</param>
/// <param name="check">Returns why new assets would break the response policy, or null.</param>
/// <param name="tenant">Whose quota limits the text.</param>
internal sealed class AssetsHandler(AgreedAssets assets, Func<Assets, string?> check, DomainTenant tenant)
    : DecisionHandler<AssetsHandler.Request>(DecisionKind.Assets, assets.Name)
{
    /// <summary>The longest text with the smallest quota, in bytes.</summary>
    public const int MinBytes = 64 * 1024;

    private const int MaxChanges = 16;

    protected override Request? Parse(string text, ConfigErrors errors)
    {
        var (body, replaces) = RulesDecision.Parse(text);
        if (ExcessIn(body) is { } excess)
        {
            errors.Add("assets", 0, "", excess);
            return null;
        }

        return AssetReader.ParsePacked(body, errors) is { } parsed ? new(body, replaces ?? "", parsed) : null;
    }

    protected override Rejection? Validate(Request request, DecisionContext context) =>
        context.CheckBase(request.Replaces, RulesDecision.HashOf(assets.Source.Text), assets.Revision)
        ?? (check(request.Assets) is { } error ? Rejection.Invalid(error) : null);

    protected override IReadOnlyList<Change> Describe(Request request)
    {
        var changes = AssetChanges.Between(assets.Current, request.Assets).ToList();
        var omitted = changes.Count - MaxChanges;
        return omitted > 1 ? [.. changes.Take(MaxChanges), Change.Of("assets.more", ("count", omitted))] : changes;
    }

    protected override void Apply(Request request, DecisionContext context, PastDecision entry) =>
        assets.Replace(new(entry.Number, request.Text), request.Assets);

    private string? ExcessIn(string packed)
    {
        if (tenant.IsDefault) return null;
        var lengths = (LengthOf(assets.Source.Text), LengthOf(packed));
        return tenant.CheckGrowth("the assets", lengths, YamlDocument.FileBytesMax, MinBytes);

        static int LengthOf(string text) => PackedText.Unpack(text, out _)?.Length ?? 0;
    }

    internal sealed record Request(string Text, string Replaces, Assets Assets);
}
