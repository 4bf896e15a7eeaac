using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>Creates an input for files.</summary>
internal sealed class FilesFactory(FilesOptions options) : IInputFactory
{
    public long MemoryBytes => FileReader.MemoryBytes + (FileList.FilesMax * FileList.BytesPerFile);

    public IInput Create(InputContext context) => new FilesInput(options, context);
}
