using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Creates an input that reports changes of files.</summary>
internal sealed class IntegrityFactory(IntegrityOptions options) : IInputFactory
{
    private const long PlaceBytes = 2_048; // The old and the new entry of a changed file, and its part of the saved baseline.

    public long MemoryBytes => (Admission.PlacesMax(options) * PlaceBytes) + ChangeReporter.MemoryBytes;

    public IInput Create(InputContext context) => new IntegrityInput(options, context);
}
