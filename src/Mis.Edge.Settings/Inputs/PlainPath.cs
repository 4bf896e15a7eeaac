namespace Massif.Mis.Edge.Settings;

/// <summary>A plain path is absolute, and has no control character and no name that leads elsewhere.</summary>
internal static class PlainPath
{
    public static bool IsPlain(string path) =>
        path.StartsWith('/') && !path.Any(char.IsControl) && !path.Split('/').Any(name => name is "." or "..");
}
