namespace Massif.Mis.Edge.Inputs;

/// <summary>Creates the input that some settings describe.</summary>
/// <remarks>Settings that are defined outside the product implement it themselves.</remarks>
public interface IInputFactory
{
    /// <summary>Gets the most memory, in bytes, that senders can make the input use before the data reaches the host.</summary>
    long MemoryBytes => 0;

    /// <summary>Creates the input without opening anything.</summary>
    IInput Create(InputContext context);
}
