/** Functions of Node 20's library that ours lacks. Short names are left out: a program's own may be called so. */
const NAMES = `
BlockList BrotliCompress BrotliDecompress CallTracker Certificate Cipheriv Decipher Decipheriv
DiffieHellman DiffieHellmanGroup EventEmitterAsyncResource FileReadStream FileWriteStream MIMEParams
MIMEType Resolver SocketAddress X509Certificate aborted addAbortListener addAbortSignal
addEventListener addListener addTrailers asIndexedPairs availableMemory checkPrime checkPrimeSync
clearLine clearResourceTimings compile compose constrainedMemory context copyBytesFrom copyWithin
createBrotliCompress createBrotliDecompress createCipher createDecipher createDiffieHellman
createDiffieHellmanGroup createECDH createTask destroy diffieHellman dispatchEvent
domainToASCII domainToUnicode duplexPair eventNames fchmodSync fchownSync
flatMap fontcolor fontsize forEach formData futimes futimesSync generateKey generateKeySync
generatePrime generatePrimeSync getActiveResourcesInfo getBuiltinModule getCipherInfo getCiphers
getCursorPos getCurves getDefaultAutoSelectFamily getDefaultAutoSelectFamilyAttemptTimeout
getDefaultHighWaterMark getDefaultResultOrder getDiffieHellman getFips getMaxListeners getPriority
getRawHeaderNames getServers getSetCookie getSystemErrorMap getSystemErrorName getYear getgroups
hasUncaughtExceptionCaptureCallback hkdfSync initgroups inspect isArgumentsObject isArrayBufferView
isBigInt64Array isBigIntObject isBigUint64Array isBoolean isBooleanObject isBoxedPrimitive isBuffer
isCryptoKey isDataView isDestroyed isDisturbed isErrored isExternal isFloat32Array isFloat64Array
isGeneratorObject isInt16Array isInt32Array isInt8Array isKeyObject isMapIterator
isModuleNamespaceObject isNullOrUndefined isNumber isNumberObject isObject isPaused isPrimitive
isReadable isSetIterator isSharedArrayBuffer isStringObject isSymbol isSymbolObject isUint16Array
isUint32Array isUint8ClampedArray isUndefined isWellFormed isWritable italics iterator lchownSync
listenerCount listeners loadEnvFile lookupService lutimes lutimesSync markResourceTiming matchesGlob
openAsBlob openStdin opendir opendirSync parseEnv prependListener prependOnceListener privateEncrypt
profile profileEnd pseudoRandomBytes publicDecrypt rawListeners readvSync reallyExit
removeAllListeners removeEventListener removeListener resolve6 resolveAny resolveCaa
resolveCname resolveMx resolveNaptr resolveNs resolveObject resolvePtr resolveSoa resolveSrv
resolveTxt resourceUsage reverse secureHeapUsed setDefaultAutoSelectFamily
setDefaultAutoSelectFamilyAttemptTimeout setDefaultEncoding setDefaultHighWaterMark setEncoding
setEngine setFips setHeaders setMaxIdleHTTPParsers setMaxListeners setPriority
setResourceTimingBufferSize setServers setSourceMapsEnabled setYear setegid seteuid setgroups
statfsSync styleText timeStamp toArray toReversed toSorted toWellFormed transferableAbortController
transferableAbortSignal unshift urlToHttpOptions validateHeaderName validateHeaderValue
writeEarlyHints writeHeader writeProcessing writevSync
`;

/** Which of them a program wanted, by the message of the error that ends it. */
export function absentFunction(message: unknown): string | undefined {
  if (typeof message !== 'string') return undefined;
  const [, name] = /(\w{1,60}) is not a (?:function|constructor)$/.exec(message.slice(-100)) ?? [];
  return name !== undefined && NAMES.split(/\s/).includes(name) ? name : undefined;
}
