namespace Massif.Provisioning;

/// <summary>Where a start warden keeps its files.</summary>
public static class StartWardenFiles
{
    /// <summary>Its private keys in the directory of a node that is joining, until they are installed.</summary>
    public const string OfferedKey = "start-warden.pem";

    /// <summary>Its private keys. The name differs from the node's, so that their credentials cannot be exchanged.</summary>
    public const string Key = "warden.pem";

    /// <summary>Returns its directory, which only root can read.</summary>
    public static string HomeOf(string id) => $"/etc/massif/start-wardens/{id}";
}
