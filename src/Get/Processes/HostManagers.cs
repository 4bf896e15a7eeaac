using System.Text;
using Massif.Events;

namespace Massif.Get.Processes;

/// <summary>The package and configuration managers, whose work changes the same files as an intruder's.</summary>
internal static class HostManagers
{
    // As the kernel names their processes, which is also right for scripts.
    private static readonly byte[][] Names =
    [
        .. "dpkg dpkg-preconfigu apt apt-get unattended-upgr rpm dnf dnf5 dnf-automatic microdnf yum zypper apk pacman snapd packagekitd"
            .Split(' ').Concat(["cloud-init", "puppet", "chef-client", "salt-minion", "salt-call"]).Select(Encoding.ASCII.GetBytes),
    ];

    private static readonly byte[] Ansible = "ansible"u8.ToArray();

    /// <summary>Returns the name of the one that an audit event's process is; null if it is none.</summary>
    /// <remarks>Any account can choose the name of a process, so only root's count.</remarks>
    public static byte[]? Of(EventDraft draft)
    {
        if (!draft.Text(EventField.UserId).SequenceEqual("0"u8) && !draft.Text(EventField.UserName).SequenceEqual("root"u8)) return null;
        if (draft.Text(EventField.ProcessCommandLine).IndexOf("/AnsiballZ_"u8) >= 0) return Ansible;
        var labels = draft.Attributes;
        if (!labels.Find("command"u8)) return null;
        foreach (var name in Names)
            if (labels.Value.SequenceEqual(name)) return name;
        return null;
    }
}
