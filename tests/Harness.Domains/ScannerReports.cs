namespace Massif.Tests.Support;

/// <summary>What vulnerability scanners report about an image.</summary>
internal static class ScannerReports
{
    public const string Trivy = """
        {"SchemaVersion":2,"Results":[{"Class":"os-pkgs","Vulnerabilities":[
          {"VulnerabilityID":"CVE-2030-0001","PkgName":"tls","CVSS":{"nvd":{"V3Score":9.8}}},
          {"VulnerabilityID":"CVE-2030-0001","PkgName":"libtls","Severity":"LOW"},
          {"VulnerabilityID":"CVE-2030-0004","PkgName":"linux-libc-dev","Severity":"HIGH"},
          {"VulnerabilityID":"CVE-2030-0002","PkgName":"zip","Severity":"CRITICAL"},
          {"VulnerabilityID":"CVE-2030-0003","PkgName":"zip","Severity":"UNKNOWN"}]}]}
        """;
}
