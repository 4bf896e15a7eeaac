namespace Massif.Mis.Core;

/// <summary>The processors on which all cores read the same events from the same bytes.</summary>
internal static class CorePlatform
{
    /// <summary>Rejects other processors, on which zstd accepts a different set of malformed frames.</summary>
    /// <exception cref="IOException">This process is not 64-bit and little-endian.</exception>
    public static void Require()
    {
        if (!Environment.Is64BitProcess || !BitConverter.IsLittleEndian)
            throw new IOException("this role needs a 64-bit little-endian processor and runtime, such as x86-64 or ARM64");
    }
}
