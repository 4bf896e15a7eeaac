using Massif.Configuration;
using Massif.Contracts;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Notices;

/// <summary>Replaces the notice.</summary>
internal sealed class NoticeHandler(NoticeBoard board) : DecisionHandler<string>(NoticeApi.Kind, board.Name)
{
    public const int MaxLength = 200;

    protected override string? Parse(string text, ConfigErrors errors)
    {
        if (text.Length <= MaxLength) return text.Trim();
        errors.Add(NoticeApi.Kind, 1, "", "is too long");
        return null;
    }

    protected override IReadOnlyList<Change> Describe(string request) => [Change.Of("notice.set", ("text", request))];

    protected override void Apply(string request, DecisionContext context, PastDecision entry) =>
        board.Current = new(request, entry.Number);
}
