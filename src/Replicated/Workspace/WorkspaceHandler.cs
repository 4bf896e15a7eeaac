using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Reports;

namespace Massif.Replicated.Workspace;

/// <summary>Saves and removes dashboards and searches. Their texts are opaque, so their syntax needs no feature level.</summary>
internal sealed class WorkspaceHandler(
    AgreedWorkspace workspace, Func<AgreedReports> reports, bool hasReserves, DomainTenant tenant)
    : DecisionHandler<WorkspaceEdit>(WorkspaceEdit.DecisionKind, workspace.Name)
{
    public const int MaxItems = 500, MaxBytes = 512 * 1024;

    public int ItemLimit { get; } = tenant.Scale(MaxItems, least: 100);

    public int ByteLimit { get; } = tenant.Scale(MaxBytes, least: 64 * 1024);

    protected override WorkspaceEdit? Parse(string text, ConfigErrors errors) => WorkspaceEdit.Parse(text, errors);

    protected override Rejection? Validate(WorkspaceEdit request, DecisionContext context)
    {
        var isDashboard = request.Type == WorkspaceItemType.Dashboard; // A scheduled search has its own copy of the query.
        if (isDashboard && reports().CheckEdit(request.Name, context.Decision.Operator) is { } denial) return denial;
        var (current, subject) = (workspace.Current.Find(request.Type, request.Name), $"{YamlMap.Word(request.Type)} \"{request.Name}\"");
        if (request.Replaces != (current?.Version ?? 0))
        {
            var cause = current is null ? "was removed in the meantime"
                : request.Replaces == 0 ? "already exists"
                : $"was changed by {current.Author} in the meantime";
            return new(RejectionCodes.Conflict, $"the {subject} {cause}");
        }

        if (request.Text is null) return current is null ? new(RejectionCodes.Invalid, $"there is no {subject}") : null;
        var author = context.Decision.Operator;
        var items = Others(request).Select(item => (item.Author, item.Text)).Append((Author: author, request.Text)).ToList();
        var hasItems = Fits(items.ConvertAll(item => (item.Author, Amount: 1)), ItemLimit, author);
        var hasBytes = Fits(items.ConvertAll(item => (item.Author, Encoding.UTF8.GetByteCount(item.Text))), ByteLimit, author);
        if (hasItems && hasBytes) return null;
        var limits = FormattableString.Invariant($"{ItemLimit} items and {SizeText.Of(ByteLimit)} in total");
        return Rejection.Invalid($"dashboards and saved searches are limited to {limits}; remove some{tenant.QuotaHint()}");
    }

    protected override IReadOnlyList<Change> Describe(WorkspaceEdit request) => [request.Describe()];

    protected override void Apply(WorkspaceEdit request, DecisionContext context, PastDecision entry)
    {
        var items = Others(request);
        if (request.Text is { } text) items = items.Append(new(request.Type, request.Name, text, entry.Number, entry.Operator));
        workspace.Current = new(entry.Number, [.. items.OrderBy(item => item.Type).ThenBy(item => item.Name, StringComparer.Ordinal)]);
    }

    /// <summary>While another user has more than half of a limit, the author may exceed it by a quarter.</summary>
    private bool Fits(List<(string Author, int Amount)> items, int limit, string author)
    {
        var others = items.Where(item => item.Author != author).GroupBy(item => item.Author, item => item.Amount);
        var reserve = hasReserves && others.Any(amounts => amounts.Sum() > limit / 2) ? limit / 4 : 0;
        return items.Sum(item => item.Amount) <= limit + reserve;
    }

    private IEnumerable<WorkspaceItem> Others(WorkspaceEdit edit) =>
        workspace.Current.Items.Where(item => item.Type != edit.Type || item.Name != edit.Name);
}
