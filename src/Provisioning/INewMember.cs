namespace Massif.Provisioning;

/// <summary>A new member of an existing domain that gets a directory of its own: a node or an operator.</summary>
public interface INewMember : IDisposable
{
    /// <summary>Gets its id.</summary>
    string Id { get; }

    /// <summary>Gets the folder of its directory in that of the domain: <c>nodes</c>, <c>joined</c> or <c>clients</c>.</summary>
    string Folder { get; }

    /// <summary>Gets the role in its certificate.</summary>
    string CertificateRole { get; }

    /// <summary>Gets SubjectPublicKeyInfo (DER) of the key of its certificate.</summary>
    byte[] CertificateKey { get; }

    /// <summary>Gets the name and text of the file with its settings; null if it has none, and no data either.</summary>
    (string Name, string Text)? Settings { get; }

    /// <summary>Gets the address of its machine, if that is to be recorded.</summary>
    string? Host => null;

    /// <summary>Returns its private keys as PEM; null if they were generated on its own machine.</summary>
    string? ExportKeys();
}
