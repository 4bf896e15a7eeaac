namespace Massif.Tests.Support;

/// <summary>Lets the recorder compile the tests' <see cref="MemoryDisk"/> without xUnit.</summary>
internal static class Assert
{
    public static void True(bool condition, string message)
    {
        if (!condition) throw new InvalidOperationException(message);
    }
}
