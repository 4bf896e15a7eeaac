using System.Globalization;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>
/// The newest signed descriptions that a domain directory has followed. A restore gives them to the cores, because nodes from
/// older backups accept only one epoch after another.
/// </summary>
/// <param name="domainDirectory">The domain directory.</param>
public sealed class KeptChain(string domainDirectory)
{
    /// <summary>How many are kept: ten days of hourly renewals. The domain's backup has those from before it.</summary>
    public const int MaxCount = 256;

    private string Folder => Path.Combine(domainDirectory, DescriptionFiles.OlderFolder);

    /// <summary>Stores verified descriptions if the folder can be written, and deletes the oldest.</summary>
    public void Add(IEnumerable<SignedText> descriptions)
    {
        try
        {
            Directory.CreateDirectory(Folder);
            // Not flushed, because a command may catch up on thousands of renewals.
            foreach (var one in descriptions) File.WriteAllBytes(FileAfter(one.Epoch), one.ToFile());
            var files = Directory.GetFiles(Folder).Where(file => DescriptionFiles.EpochOf(file) > 0);
            foreach (var old in files.OrderByDescending(DescriptionFiles.EpochOf).Skip(MaxCount)) File.Delete(old);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The change must still be put in place. A restore names the nodes that a gap affects.
        }
    }

    /// <summary>Returns the unverified description that follows an epoch; null if it is missing or unreadable.</summary>
    public SignedText? After(uint epoch)
    {
        try
        {
            return SignedText.TryParse(File.ReadAllText(FileAfter(epoch)), out var text) && text.Epoch == epoch ? text : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private string FileAfter(uint epoch) =>
        Path.Combine(Folder, string.Create(CultureInfo.InvariantCulture, $"domain-{epoch + 1}.yaml"));
}
