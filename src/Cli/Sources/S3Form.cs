namespace Massif.Cli;

/// <summary>What <c>massif sources add s3</c> asks for.</summary>
internal static class S3Form
{
    public static CollectorForm Value { get; } = new(
        "s3",
        "CloudTrail, GuardDuty, VPC flow logs or other logs in an S3 bucket",
        [
            "Allow the edge's role, or a user with an access key:",
            "  s3:ListBucket on the bucket, and s3:GetObject on its objects",
            "  kms:Decrypt on their KMS key, if they have one; GuardDuty's always do",
            "  with a queue: sqs:ReceiveMessage, sqs:DeleteMessage, sqs:ChangeMessageVisibility and sqs:GetQueueAttributes",
        ],
        "--bucket trail-logs --region eu-central-1 --prefix AWSLogs/",
        [
            new("bucket", "NAME", "Name of the bucket."),
            new("region", "REGION", "Region of the bucket and the queue.") { Unless = "endpoint" },
            new("prefix", "TEXT", "Start of the keys to read.") { IsOptional = true },
            new("queue_url", "URL", "SQS queue that announces new objects. Without it, the bucket is listed.") { IsOptional = true },
            new("history_hours", "HOURS", "Without a queue: age of the oldest objects to read. Default: 24.")
            {
                Kind = CollectorFieldKind.Plain,
                IsOptional = true,
            },
            new("endpoint", "URL", "Store other than Amazon S3.") { IsOptional = true },
            Secret("ca_file", "CAs of that store.") with { Kind = CollectorFieldKind.SecretFile },
            Secret("access_key_file", "File with the access key ID. Without it, the edge uses its role."),
            Secret("secret_key_file", "File with the secret access key."),
        ]);

    private static CollectorField Secret(string key, string description) =>
        new(key, "FILE", description) { Kind = CollectorFieldKind.Secret, IsOptional = true };
}
