using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>The events behind a group. A search that traces them reads all events into one run, so it has no parts.</summary>
internal sealed class OriginState : AggregateState
{
    private const string HasNoParts = "A search that traces its events cannot be divided.";

    private RowOrigin? _origin;

    public override long Weight => 32 + (_origin?.Weight ?? 0);

    public FieldValue Result => _origin is null ? default : FieldValue.Of(_origin);

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        if (value.Origin is { } added) _origin = _origin?.Merge(added) ?? added;
        return true;
    }

    public override void Write(IBufferWriter<byte> destination) => throw new NotSupportedException(HasNoParts);

    public override void Merge(ref BinaryFormReader reader) => throw new NotSupportedException(HasNoParts);
}
