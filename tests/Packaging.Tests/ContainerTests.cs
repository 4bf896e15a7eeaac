using System.Text.RegularExpressions;

namespace Massif.Packaging.Tests;

/// <summary>The image and the compose file, with podman as the engine and a base image made from the local Debian root.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class ContainerTests(Packages packages) : IDisposable
{
    // The default limits of podman are higher than those that a machine in a container may set.
    private const string Podman = """
        work=$1
        for place in /run /var/lib /dev/shm; do mount -t tmpfs tmpfs $place; done
        export CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf
        cat >"$CONTAINERS_CONF" <<END
        [containers]
        default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
        log_driver = "k8s-file"
        [network]
        network_backend = "netavark"
        network_config_dir = "$work/networks"
        [engine]
        runtime = "runc"
        cgroup_manager = "cgroupfs"
        events_logger = "file"
        END
        printf '[storage]\ndriver = "overlay"\ngraphroot = "%s/storage"\nrunroot = "/run/containers"\n' "$work" >"$CONTAINERS_STORAGE_CONF"
        tar -C "$2" --exclude=./var/{cache,lib}/apt -c . | podman import --quiet - localhost/base
        build() {
          podman build --pull-never --layers=false --network host --build-arg BASE_IMAGE=localhost/base \
            -f packaging/Dockerfile -t docker.io/library/massif "$@" .
        }

        """;

    private readonly TemporaryDirectory _directory = new();

    /// <summary>The tarball stands in for the first stage of the Dockerfile, which has the same contents.</summary>
    [ToolFact("podman", asRoot: true, also: "docker-compose")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_compose_guide_delivers_a_line_to_the_file_of_the_gateway()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "operate", "containers.md"));
        var steps = Regex.Matches(page, "^(docker compose|logger) .*$", RegexOptions.Multiline).Select(line => line.Value).ToList();
        Assert.Contains(steps, step => step.EndsWith("events.jsonl", StringComparison.Ordinal));
        var output = await RunAsync(
            $$"""
            ip link set lo up
            mkdir -p "$work/stage/opt/massif" && tar -xf "$3" -C "$work/stage/opt/massif" --strip-components 1
            build --build-arg SDK_IMAGE=localhost/base --build-context build="$work/stage"
            podman system service --time 0 "unix://$work/engine.sock" &
            export DOCKER_HOST=unix://$work/engine.sock
            docker() { docker-compose "${@:2}"; }
            again() { until eval "$1"; do (( SECONDS < 400 )) || { docker-compose logs; exit 1; }; {{Wait.ShellPause}}; done; }
            again 'test -S "$work/engine.sock"'
            docker compose config --quiet
            {{string.Join('\n', steps.Select(Awaited))}}
            docker compose down
            """,
            ["--net"],
            await packages.FileAsync("massif-*.tar.gz"));
        Assert.Contains("\"message\":\"hello\"", output, StringComparison.Ordinal);

        // With podman as the engine, "compose run --rm" exits with 0 whatever the container did, so its output is checked.
        static string Awaited(string step) =>
            step.Contains(" cat ", StringComparison.Ordinal) ? $"again '{step} | grep hello'"
            : step.EndsWith(" status", StringComparison.Ordinal) ? $"again '{step} | grep \"^Domain .*: agreed\"'"
            : step.Contains(" output add ", StringComparison.Ordinal) ? $"{step} | grep agreed"
            : step.StartsWith("logger ", StringComparison.Ordinal) ? $"again '{step}'"
            : step;
    }

    [ToolFact("podman", asRoot: true)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_image_builds_from_the_sources()
    {
        var output = await RunAsync(
            """
            mkdir "$work/sdk" && cp -aL "$(dirname "$(readlink -f "$(command -v dotnet)")")" "$work/sdk/dotnet"
            printf 'FROM localhost/base\nCOPY dotnet /usr/share/dotnet\nENV DOTNET_ROOT=/usr/share/dotnet %s\n' \
              DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 >"$work/sdk/Containerfile"
            podman build --pull-never --layers=false -t localhost/sdk "$work/sdk"
            build --build-arg SDK_IMAGE=localhost/sdk --volume /etc/ssl/certs/ca-certificates.crt:/etc/ssl/certs/ca-certificates.crt:ro \
              --volume "${NUGET_PACKAGES:-$HOME/.nuget/packages}:/root/.nuget/packages"
            podman run --rm --network none --read-only --cap-drop all massif --version
            """,
            []);
        Assert.EndsWith($"massif {Packages.Version}\n", output, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Dispose();

    /// <summary>Runs a script as process 1 of private namespaces, so that every container and mount ends with it.</summary>
    private async Task<string> RunAsync(string script, string[] namespaces, params string[] arguments) => await Bash.RunAsync(
        $"""unshare --mount --pid --fork --mount-proc --kill-child {string.Join(' ', namespaces)} bash -euo pipefail -c "$@" """,
        [Podman + script, "bash", _directory.Path, await DebianMachine.RootAsync(), .. arguments]);
}
