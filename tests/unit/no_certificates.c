/*
 * Part of every program of unit tests. Criterion starts a process for each test, and there libgit2,
 * with which it compares texts, reads all TLS certificates of the machine. That takes longer than
 * most tests. A function of the program takes precedence over that of a library.
 */
int mbedtls_x509_crt_parse_file(void *chain, const char *file);

int mbedtls_x509_crt_parse_file(void *chain, const char *file)
{
    (void)chain;
    (void)file;
    return 0;
}
