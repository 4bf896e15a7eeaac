namespace Massif.Packaging.Tests;

/// <summary>The signed repositories, read by the real apt and dnf.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class RepositoryTests(Packages packages)
{
    private const string Copy = """
        cd "$2"
        mkdir served && cp -r "$1"/{massif.asc,"$3"} served
        damage() { printf damage | dd of="$1" bs=1 seek=9000000 conv=notrunc status=none; }

        """;

    private const string Apt = """
        mkdir -p root/{etc/apt/{apt.conf,preferences}.d,var/{lib,cache}/apt}
        echo "deb [signed-by=$PWD/served/massif.asc] copy:$PWD/served/apt ./" >root/etc/apt/sources.list
        echo "Dir \"$PWD/root\"; APT::Sandbox::User \"$(id -un)\";" >apt.conf
        export APT_CONFIG=$PWD/apt.conf
        apt-get update
        apt-get download massif-agent
        cmp massif-agent_*.deb "$1"/massif-agent_*.deb
        """;

    // An empty package stands for the operating system.
    private const string Dnf = """
        { printf 'Name: system\nVersion: 1\nRelease: 1\nSummary: s\nLicense: s\n'
          rpm -qp --nosignature --requires "$1"/massif-[0-9]*.rpm | sed '/^rpmlib/d; s/^/Provides: /'
          printf '%%description\n%%files\n'; } >system.spec
        rpmbuild --quiet -bb --define "_topdir $PWD/top" system.spec
        mkdir repos
        dnf() { command dnf --installroot "$PWD/root" --releasever 1 --setopt "reposdir=$PWD/repos" --setopt tsflags=noscripts "$@"; }
        dnf install -y top/RPMS/*/*.rpm
        eval "$(sed "s|/etc/yum.repos.d|repos|; s|https://packages.example/massif|file://$PWD/served|" <<<"$4")"
        root/usr/bin/massif --version
        """;

    [ToolFact("apt-ftparchive", also: "gpg")]
    public async Task Apt_accepts_the_repository_unless_it_was_changed()
    {
        await ExpectAsync("apt", "", null);
        await ExpectAsync("apt", "sed -i s/Massif/Other/ served/apt/InRelease", "BADSIG");
        await ExpectAsync("apt", "sed -i s/admin/games/ served/apt/Packages", "Hash Sum mismatch");
        await ExpectAsync("apt", "damage served/apt/massif-agent_*.deb", "Hash Sum mismatch");
    }

    [ToolFact("dnf", asRoot: true, also: "createrepo_c")]
    public async Task Dnf_installs_from_the_repository_unless_it_was_changed()
    {
        await ExpectAsync("rpm", "", null);
        await ExpectAsync("rpm", "echo >>served/rpm/repodata/repomd.xml", "Bad GPG signature");
        await ExpectAsync("rpm", "damage served/rpm/massif-[0-9]*.rpm", "checksum");
    }

    [ToolFact("apt-ftparchive", also: "gpg")]
    public async Task The_given_key_signs_and_stays_private()
    {
        using var directory = new TemporaryDirectory();
        var files = await Bash.RunAsync(
            """
            export GNUPGHOME=$(mktemp -d /tmp/massif-gpg.XXXXXX)
            trap 'gpgconf --kill gpg-agent; rm -r "$GNUPGHOME"' EXIT
            for name in other release; do gpg --batch --passphrase '' --quick-generate-key "$name@example.org" ed25519 sign never >&2; done
            cp "$1"/massif-agent_*.deb "$2/a.deb"
            { REPOSITORY_KEY=example.org packaging/repositories "$2" 2>&1 || true; } | grep 'exactly one key' >&2
            { packaging/build "$GNUPGHOME" 2>&1 || true; } | grep 'would publish the private keys' >&2
            REPOSITORY_KEY=release@example.org packaging/repositories "$2"
            cd "$2"
            gpg --verify apt/InRelease 2>&1 | grep 'Good signature from "release@' >&2
            gpg --show-keys --with-colons massif.asc | grep -oE '^(pub|sec)'
            find . -type f | LC_ALL=C sort
            """,
            await packages.DirectoryAsync(),
            directory.Path);
        Assert.Equal("pub\n./a.deb\n./apt/InRelease\n./apt/Packages\n./apt/a.deb\n./massif.asc\n", files);
    }

    private async Task ExpectAsync(string format, string change, string? error)
    {
        using var directory = new TemporaryDirectory();
        var result = await Bash.TryAsync(
            $"exec 2>&1; {Copy}{change}\n{(format == "apt" ? Apt : Dnf)}",
            await packages.DirectoryAsync(),
            directory.Path,
            format,
            Guide.CodeOf("operate/packages.md", "Install with dnf"));
        Assert.True((result.Code == 0) == (error is null) && result.Output.Contains(error ?? "", StringComparison.Ordinal), result.Output);
    }
}
