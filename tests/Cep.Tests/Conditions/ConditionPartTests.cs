using Massif.Events;

namespace Massif.Cep.Tests;

public sealed class ConditionPartTests
{
    [Fact]
    public void Each_part_has_its_text_and_its_own_result()
    {
        const string Text =
            "event.action == login and not (source.ip in (10.0.0.0/8, 192.0.2.1) or user.name like \"a*\") "
            + "and user.name != root and massif.count > 1";
        Assert.True(ConditionPart.TryParse(Text, out var condition));
        var draft = new EventDraft();
        draft.Reset("raw"u8);
        draft.Action = EventActions.Login;
        draft.SetText(EventField.UserName, "bob"u8);
        var builder = new BatchBuilder();
        builder.TryAdd(draft);
        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out _));

        var lines = new List<string>();
        Add(condition, batch[0], "");
        Assert.Equal(
            [
                "no all of",
                " yes event.action == login",
                " yes not",
                "  no one of",
                "   no source.ip in (10.0.0.0/8, 192.0.2.1)",
                "   no user.name like \"a*\"",
                " yes not user.name == root",
                " no massif.count > 1",
            ],
            lines);
        Assert.Equal(["event.action", "source.ip", "user.name", "massif.count"], condition.AllFields);
        Assert.Equal(("bob", null), (ConditionPart.ValueOf(batch[0], "user.name"), ConditionPart.ValueOf(batch[0], "source.ip")));

        void Add(ConditionPart part, in EventView view, string indent)
        {
            lines.Add($"{indent}{(part.Holds(view) ? "yes" : "no")} {part.Text}");
            foreach (var one in part.Parts) Add(one, view, indent + " ");
        }
    }
}
