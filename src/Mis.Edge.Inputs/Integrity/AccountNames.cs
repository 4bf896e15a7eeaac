using System.Globalization;
using System.Runtime.InteropServices;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Finds the names of users and groups, also in a directory service. One without a name is given by its number.</summary>
internal sealed class AccountNames
{
    private const int RecordBytes = 128; // Room for struct passwd or struct group, which both begin with the name.
    private const int TextBytes = 64 * 1024; // A group's texts include its members.

    private readonly Dictionary<(bool IsGroup, uint Id), string> _names = [];

    public string OfUser(uint id) => NameOf(isGroup: false, id);

    public string OfGroup(uint id) => NameOf(isGroup: true, id);

    private static string? Find(bool isGroup, uint id)
    {
        var memory = Marshal.AllocHGlobal(RecordBytes + TextBytes);
        try
        {
            var error = isGroup
                ? Native.FindGroup(id, memory, memory + RecordBytes, TextBytes, out var found)
                : Native.FindUser(id, memory, memory + RecordBytes, TextBytes, out found);
            return error == 0 && found != 0 ? Marshal.PtrToStringUTF8(Marshal.ReadIntPtr(found)) : null;
        }
        finally
        {
            Marshal.FreeHGlobal(memory);
        }
    }

    private string NameOf(bool isGroup, uint id)
    {
        if (_names.TryGetValue((isGroup, id), out var name)) return name;
        return _names[(isGroup, id)] = Find(isGroup, id) ?? id.ToString(CultureInfo.InvariantCulture);
    }

    private static class Native
    {
        [DllImport("libc", EntryPoint = "getpwuid_r")]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int FindUser(uint id, nint record, nint texts, nuint length, out nint found);

        [DllImport("libc", EntryPoint = "getgrgid_r")]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int FindGroup(uint id, nint record, nint texts, nuint length, out nint found);
    }
}
