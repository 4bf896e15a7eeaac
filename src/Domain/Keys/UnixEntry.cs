using System.Runtime.InteropServices;
using System.Text;

namespace Massif.Domain;

/// <summary>The owner and type of a file, which .NET does not expose. Links are followed.</summary>
internal readonly record struct UnixEntry(uint Owner, uint Group, int Mode)
{
    private const int CurrentDirectory = -100, TypeModeAndOwner = 0x1b, ResultBytes = 256, OwnerAt = 20, GroupAt = 24, ModeAt = 28;
    private const int TypeMask = 0xf000, RegularFile = 0x8000;

    public bool IsFile => (Mode & TypeMask) == RegularFile;

    public bool IsSticky => (Mode & (int)UnixFileMode.StickyBit) != 0;

    /// <summary>Gets whether only root can change it. An ACL that grants more shows in the group bits.</summary>
    public bool IsProtected => Owner == 0 && (Mode & (int)(UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) == 0;

    public static UnixEntry Of(string path)
    {
        if (!OperatingSystem.IsLinux()) throw new IOException("releases can be verified only on Linux");
        var result = new byte[ResultBytes];
        return Status(CurrentDirectory, Encoding.UTF8.GetBytes(path + '\0'), 0, TypeModeAndOwner, result) == 0
            ? new(BitConverter.ToUInt32(result, OwnerAt), BitConverter.ToUInt32(result, GroupAt), BitConverter.ToUInt16(result, ModeAt))
            : throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [DllImport("libc", EntryPoint = "statx", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Status(int directory, byte[] path, int flags, uint mask, byte[] result);
}
