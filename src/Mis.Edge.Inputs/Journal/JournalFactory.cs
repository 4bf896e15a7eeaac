using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>Creates an input for the journal of systemd.</summary>
internal sealed class JournalFactory(JournalOptions options) : IInputFactory
{
    public long MemoryBytes => JournalInput.BufferBytes + (5 * LongEnvelopes.BytesMax);

    public IInput Create(InputContext context) => new JournalInput(options, context);
}
