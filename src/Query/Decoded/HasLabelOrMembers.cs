using System.Text;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query;

/// <summary>True if the event has a label, or labels that are members of an object with its name.</summary>
internal sealed class HasLabelOrMembers(string label) : Condition
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(label);

    public override bool ReadsTexts => true;

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override Condition OfHeader() => HeaderTests.Exists(EventField.Attributes);

    public override ColumnFilter OnColumns() => ColumnFilter.OfLabelNames(IsNamed);

    public override bool Holds(in EventView view)
    {
        for (var labels = view.Attributes; labels.MoveNext();)
            if (IsNamed(labels.Name)) return true;
        return false;
    }

    public override long Steps(int eventBytes) => LookupSteps(eventBytes);

    private bool IsNamed(ReadOnlySpan<byte> name) => name.StartsWith(_label) && name[_label.Length..] is [] or [(byte)'.', ..];
}
