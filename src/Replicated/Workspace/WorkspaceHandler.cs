using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Workspace;

/// <summary>Saves and removes dashboards and searches. Their texts are opaque, so their syntax needs no feature level.</summary>
internal sealed class WorkspaceHandler(AgreedWorkspace workspace)
    : DecisionHandler<WorkspaceEdit>(WorkspaceEdit.DecisionKind, workspace.Name)
{
    public const int MaxItems = 500, MaxBytes = 512 * 1024;

    protected override WorkspaceEdit? Parse(string text, ConfigErrors errors) => WorkspaceEdit.Parse(text, errors);

    protected override Rejection? Validate(WorkspaceEdit request, DecisionContext context)
    {
        var (current, subject) = (workspace.Current.Find(request.Type, request.Name), $"{YamlMap.Word(request.Type)} \"{request.Name}\"");
        if (request.Replaces != (current?.Version ?? 0))
        {
            var cause = current is null ? "was removed in the meantime"
                : request.Replaces == 0 ? "already exists"
                : $"was changed by {current.Author} in the meantime";
            return new(RejectionCodes.Conflict, $"the {subject} {cause}");
        }

        if (request.Text is null) return current is null ? new(RejectionCodes.Invalid, $"there is no {subject}") : null;
        var texts = Others(request).Select(item => item.Text).Append(request.Text).ToList();
        return texts.Count > MaxItems || texts.Sum(Encoding.UTF8.GetByteCount) > MaxBytes
            ? new(RejectionCodes.Invalid, "dashboards and saved searches are limited to 500 items and 512 KiB in total; remove some")
            : null;
    }

    protected override IReadOnlyList<Change> Describe(WorkspaceEdit request) => [request.Describe()];

    protected override void Apply(WorkspaceEdit request, DecisionContext context, PastDecision entry)
    {
        var items = Others(request);
        if (request.Text is { } text) items = items.Append(new(request.Type, request.Name, text, entry.Number, entry.Operator));
        workspace.Current = new(entry.Number, [.. items.OrderBy(item => item.Type).ThenBy(item => item.Name, StringComparer.Ordinal)]);
    }

    private IEnumerable<WorkspaceItem> Others(WorkspaceEdit edit) =>
        workspace.Current.Items.Where(item => item.Type != edit.Type || item.Name != edit.Name);
}
