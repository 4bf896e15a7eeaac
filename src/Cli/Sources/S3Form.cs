namespace Massif.Cli;

/// <summary>What <c>massif sources add s3</c> asks for.</summary>
internal static class S3Form
{
    public static CollectorForm Value { get; } = new(
        "s3",
        "CloudTrail, GuardDuty, VPC flow logs or other logs in an S3 bucket",
        [
            "Allow the edge's role, or a user with an access key, s3:ListBucket on the bucket and s3:GetObject on its objects.",
            "If they have a KMS key, as GuardDuty's always do, also allow kms:Decrypt.",
            "A queue needs sqs:ReceiveMessage, sqs:DeleteMessage, sqs:ChangeMessageVisibility and sqs:GetQueueAttributes.",
        ],
        "--bucket trail-logs --region eu-central-1 --prefix AWSLogs/",
        [
            new("bucket", "NAME", "The name of the bucket"),
            new("region", "REGION", "The region of the bucket and the queue") { Unless = "endpoint" },
            new("prefix", "TEXT", "The start of the keys to read") { IsOptional = true },
            Patterns("include", "Read only the keys that match one of these, such as '*/CloudTrail/*'"),
            Patterns("exclude", "Leave out the keys that match one of these"),
            new("queue_url", "URL", "The SQS queue that announces new objects. Default: list the bucket") { IsOptional = true },
            new("history_hours", "HOURS", "How far back the first listing reads. Default: 24")
            {
                Kind = CollectorFieldKind.Plain,
                IsOptional = true,
            },
            new("endpoint", "URL", "The store, if it is not Amazon S3") { IsOptional = true },
            Secret("ca_file", "The CAs that verify that store") with { Kind = CollectorFieldKind.SecretFile },
            Secret("access_key_file", "Instead of the edge's role, an access key ID"),
            Secret("secret_key_file", "The secret access key"),
        ]);

    private static CollectorField Patterns(string key, string description) =>
        new(key, "PATTERN", description) { Kind = CollectorFieldKind.List, IsOptional = true };

    private static CollectorField Secret(string key, string description) =>
        new(key, "FILE", description) { Kind = CollectorFieldKind.Secret, IsOptional = true };
}
