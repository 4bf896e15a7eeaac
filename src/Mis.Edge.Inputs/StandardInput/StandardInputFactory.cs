using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.StandardInput;

/// <summary>Creates the reader of the standard input.</summary>
internal sealed class StandardInputFactory(StandardInputOptions options) : IInputFactory
{
    public long MemoryBytes => StandardInputReader.BufferBytes;

    public IInput Create(InputContext context) => new StandardInputReader(options, context, Console.OpenStandardInput);
}
